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

  <artifactId>systole-control</artifactId>
  <name>Systole · core/control</name>
  <description>The operator's side: wishes become changes of the document, and the document becomes what an operator sees.</description>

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
      <artifactId>systole-clusters</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
