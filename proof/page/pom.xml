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

  <artifactId>systole-page</artifactId>
  <name>Systole · proof/page</name>
  <description>Tests of the web page: its types, its colours, its logic, and the page itself in a browser.</description>

  <properties>
    <!-- Each class has its own browser, and waits for the simulated cluster much of the time. -->
    <tests.threads>2</tests.threads>
    <tests.executor>worker_thread_pool</tests.executor>
  </properties>

  <dependencies>
    <!-- For the simulated cluster of `systole dev`, and the page as it is served. -->
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.javascript</groupId>
      <artifactId>closure-compiler</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Only its copy of axe-core, a script that finds barriers. -->
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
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

  <profiles>
    <!-- These tests need the machine to themselves, so they wait for the other modules.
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
                <artifactId>systole-hosts</artifactId>
                <version>${project.version}</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
