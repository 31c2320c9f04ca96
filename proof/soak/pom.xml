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

  <artifactId>systole-soak</artifactId>
  <name>Systole · proof/soak</name>
  <description>Runs the daemons for months of simulated time, alone in a JVM whose heap is measured.</description>

  <properties>
    <!-- As in proof/random. -->
    <tests.compiler>-XX:MaxInlineLevel=5 -XX:FreqInlineSize=80 -XX:InlineSmallCode=800 -XX:-DoEscapeAnalysis</tests.compiler>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-simulated</artifactId>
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
      <artifactId>systole-clusters</artifactId>
      <scope>test</scope>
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
