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

  <artifactId>systole-simulated</artifactId>
  <name>Systole · edge/simulated</name>
  <description>A simulated Pacemaker cluster in one process, scheduled by Systole.</description>

  <dependencies>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-cib</artifactId>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-scheduler</artifactId>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-transition</artifactId>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-control</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
