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

  <artifactId>systole-clusters</artifactId>
  <name>Systole · proof/clusters</name>
  <description>Builds the CIBs of small clusters, for the tests of all modules.</description>

  <dependencies>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-cib</artifactId>
    </dependency>
  </dependencies>
</project>
