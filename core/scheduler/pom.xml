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

  <artifactId>systole-scheduler</artifactId>
  <name>Systole · core/scheduler</name>
  <description>From a document and a time to a transition graph and its reasons.</description>

  <properties>
    <!-- Some tests take millions of steps along colocations: they gain from the optimising compiler. -->
    <tests.compiler/>
  </properties>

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
      <artifactId>systole-transition</artifactId>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-clusters</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
