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

  <artifactId>systole-operator</artifactId>
  <name>Systole · app/operator</name>
  <description>systoled, the operator's daemon: keeps the history, and drives maintenance runs.</description>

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
      <artifactId>systole-control</artifactId>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-pacemaker</artifactId>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-host</artifactId>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-simulated</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>systole-operator</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <addClasspath>true</addClasspath>
              <mainClass>io.systole.operator.Main</mainClass>
            </manifest>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
