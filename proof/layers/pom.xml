<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.systole</groupId>
    <artifactId>systole</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>systole-layers</artifactId>
  <name>Systole · proof/layers</name>
  <description>The tables of ARCHITECTURE.md as rules over the compiled classes.</description>

  <dependencies>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-model</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-cib</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-transition</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-scheduler</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-simulator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-control</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-simulated</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-pacemaker</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-host</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-schedulerd</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-operator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- ArchUnit logs through SLF4J; without this it warns that no logger is configured. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
