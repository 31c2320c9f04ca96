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

  <artifactId>systole-hosts</artifactId>
  <name>Systole · proof/hosts</name>
  <description>Tests on real Pacemaker clusters with real guests: hosts lose power, network and daemons, and no guest may be interrupted.</description>

  <properties>
    <!-- Each class has its own cluster, which waits most of the time. With more, two cores can't keep the agents' timeouts. -->
    <tests.threads>4</tests.threads>
    <!-- It starts the classes in their order: the long ones first. -->
    <tests.executor>worker_thread_pool</tests.executor>
    <!-- The scheduler under test: a folder below the project's, or an absolute one. `stock`: Pacemaker's own, for comparison. -->
    <systole.scheduler.folder>app/schedulerd/${build.folder}/scheduler</systole.scheduler.folder>
    <!-- The chaos tests: without a time each plays one round, with a fixed seed; otherwise a missing seed means a new one each time. -->
    <minutes/>
    <seed/>
  </properties>

  <dependencies>
    <!-- So that -am builds the scheduler under test. -->
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-schedulerd</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <!-- For the programs that tests run on a host. -->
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
      <artifactId>systole-operator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-cli</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <systole.scheduler.folder>${systole.scheduler.folder}</systole.scheduler.folder>
            <systole.packages.folder>app/packages/${build.folder}</systole.packages.folder>
            <systole.chaos.minutes>${minutes}</systole.chaos.minutes>
            <systole.chaos.seed>${seed}</systole.chaos.seed>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- Starts a cluster to try things out. Bound to no phase, see CONTRIBUTING.md. -->
            <id>cluster</id>
            <phase>none</phase>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>test</classpathScope>
              <inheritIo>true</inheritIo>
              <arguments>
                <argument>-Dsystole.home=${maven.multiModuleProjectDirectory}</argument>
                <argument>-Dsystole.scheduler.folder=${systole.scheduler.folder}</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>io.systole.hosts.KeepCluster</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The packages are built before these tests, which install them. -->
    <profile>
      <id>packages</id>
      <dependencies>
        <dependency>
          <groupId>io.systole</groupId>
          <artifactId>systole-packages</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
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
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
