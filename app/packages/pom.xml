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

  <artifactId>systole-packages</artifactId>
  <name>Systole · app/packages</name>
  <description>The Debian package and the RPM: both daemons and the command line, with a Java runtime of their own.</description>

  <!-- What is packed; it must have been built before. -->
  <dependencies>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-schedulerd</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-operator</artifactId>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-cli</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <outputFormat>json</outputFormat>
              <outputName>libraries</outputName>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>packages</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${project.basedir}/make-package</executable>
              <arguments>
                <argument>${project.basedir}/../schedulerd/${build.folder}/scheduler</argument>
                <argument>${project.basedir}/../operator/${build.folder}</argument>
                <argument>${project.basedir}/../cli/${build.folder}</argument>
                <argument>${project.build.directory}</argument>
                <argument>${lit-html.version}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
