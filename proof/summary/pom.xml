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

  <artifactId>systole-summary</artifactId>
  <name>Systole · proof/summary</name>
  <description>Ends the whole build with what it has skipped, and how to enable that.</description>

  <properties>
    <!-- It runs inside Maven. -->
    <java.release>17</java.release>
    <build.started>${maven.build.timestamp}</build.started>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>skipped</id>
            <phase>verify</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <mainClass>io.systole.summary.BuildSummary</mainClass>
              <arguments>
                <argument>${maven.multiModuleProjectDirectory}</argument>
                <argument>${build.folder}</argument>
                <argument>${build.started}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The summary comes last.
         Maven orders modules by the dependencies of their plugins, too. This plugin never runs, so `-pl` may leave them out. -->
    <profile>
      <id>order</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-deploy-plugin</artifactId>
            <dependencies>
              <dependency>
                <groupId>io.systole</groupId>
                <artifactId>systole-scenarios</artifactId>
                <version>${project.version}</version>
              </dependency>
              <dependency>
                <groupId>io.systole</groupId>
                <artifactId>systole-bench</artifactId>
                <version>${project.version}</version>
              </dependency>
              <dependency>
                <groupId>io.systole</groupId>
                <artifactId>systole-random</artifactId>
                <version>${project.version}</version>
              </dependency>
              <dependency>
                <groupId>io.systole</groupId>
                <artifactId>systole-soak</artifactId>
                <version>${project.version}</version>
              </dependency>
              <dependency>
                <groupId>io.systole</groupId>
                <artifactId>systole-layers</artifactId>
                <version>${project.version}</version>
              </dependency>
              <dependency>
                <groupId>io.systole</groupId>
                <artifactId>systole-packages</artifactId>
                <version>${project.version}</version>
              </dependency>
              <dependency>
                <groupId>io.systole</groupId>
                <artifactId>systole-hosts</artifactId>
                <version>${project.version}</version>
              </dependency>
              <dependency>
                <groupId>io.systole</groupId>
                <artifactId>systole-page</artifactId>
                <version>${project.version}</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
