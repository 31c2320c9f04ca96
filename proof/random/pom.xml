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

  <artifactId>systole-random</artifactId>
  <name>Systole · proof/random</name>
  <description>Checks what must hold for any document with random ones.</description>

  <properties>
    <!-- Random documents begin at a fixed seed. -Prandom takes ten minutes, from a fresh one. -->
    <systole.random.seed/>
    <systole.random.minutes/>
    <systole.forecast.clusters>100</systole.forecast.clusters>
    <systole.simulation.seed>1</systole.simulation.seed>
    <systole.simulation.threads>1</systole.simulation.threads>
    <!-- How long mixtures are compared with crm_simulate: not at all by default. -Pmixtures sets it (-Dminutes). -->
    <systole.mixtures.minutes/>
    <seed/>
    <!-- These tests run for minutes, so optimising their code pays. With full inlining the compiler would take a core for most of that time. -->
    <tests.compiler>-XX:MaxInlineLevel=5 -XX:FreqInlineSize=80 -XX:InlineSmallCode=800 -XX:-DoEscapeAnalysis</tests.compiler>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-simulator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-simulated</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-clusters</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.choco-solver</groupId>
      <artifactId>choco-solver</artifactId>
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
            <systole.random.documents>${systole.random.documents}</systole.random.documents>
            <systole.forecast.clusters>${systole.forecast.clusters}</systole.forecast.clusters>
            <systole.random.seed>${systole.random.seed}</systole.random.seed>
            <systole.random.minutes>${systole.random.minutes}</systole.random.minutes>
            <systole.simulation.transitions>${systole.simulation.transitions}</systole.simulation.transitions>
            <systole.simulation.seed>${systole.simulation.seed}</systole.simulation.seed>
            <systole.simulation.threads>${systole.simulation.threads}</systole.simulation.threads>
            <systole.mixtures.minutes>${systole.mixtures.minutes}</systole.mixtures.minutes>
            <systole.mixtures.seed>${seed}</systole.mixtures.seed>
            <systole.mixtures.findings>${project.build.directory}/mixtures</systole.mixtures.findings>
            <!-- Where documents that break a promise are saved. -->
            <systole.random.findings>${project.build.directory}/findings</systole.random.findings>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>mixtures</id>
      <properties>
        <tests.compiler/>
        <tests.parallel>false</tests.parallel>
        <systole.mixtures.minutes>${minutes}</systole.mixtures.minutes>
        <minutes>10</minutes>
      </properties>
    </profile>
    <profile>
      <id>simulation</id>
      <properties>
        <tests.compiler/>
        <tests.parallel>false</tests.parallel>
        <systole.simulation.transitions>1000000</systole.simulation.transitions>
      </properties>
    </profile>
    <profile>
      <id>full</id>
      <properties>
        <systole.forecast.clusters>2000</systole.forecast.clusters>
      </properties>
    </profile>
    <profile>
      <id>random</id>
      <properties>
        <tests.compiler/>
        <tests.parallel>false</tests.parallel>
        <systole.random.minutes>10</systole.random.minutes>
      </properties>
    </profile>
  </profiles>
</project>
