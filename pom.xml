<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.systole</groupId>
  <artifactId>systole</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>

  <name>Systole</name>
  <description>A scheduler for Pacemaker that keeps virtual machines running while hosts come and go.</description>
  <inceptionYear>2025</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!-- The order is the order of ARCHITECTURE.md: read from the top, nothing is used before it is told. -->
  <modules>
    <module>core/model</module>
    <module>core/cib</module>
    <module>core/transition</module>
    <module>core/scheduler</module>
    <module>core/simulator</module>
    <module>core/control</module>
    <module>edge/simulated</module>
    <module>edge/pacemaker</module>
    <module>edge/host</module>
    <module>edge/http</module>
    <module>app/schedulerd</module>
    <module>app/operator</module>
    <module>app/cli</module>
    <module>proof/clusters</module>
    <module>proof/scenarios</module>
    <module>proof/bench</module>
    <module>proof/random</module>
    <module>proof/soak</module>
    <module>proof/layers</module>
    <module>proof/hosts</module>
    <module>proof/page</module>
  </modules>

  <properties>
    <!-- The release. bin/version adds the commit, for all programs and packages. -->
    <revision>0.10.0</revision>

    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <!-- A fixed time stamp, so that the same sources make the same jars. -->
    <project.build.outputTimestamp>2025-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Only -Ppackages runs the static checks. What was compiled without them has its own directory, so that it never looks checked. -->
    <build.folder>target/quick</build.folder>

    <java.release>25</java.release>

    <jspecify.version>1.0.1</jspecify.version>
    <picocli.version>4.7.7</picocli.version>
    <aalto.version>1.4.0</aalto.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <xz.version>1.13</xz.version>
    <jline.version>4.7.1</jline.version>
    <javalin.version>7.3.0</javalin.version>
    <jetty.version>12.1.16</jetty.version>
    <jackson.version>3.3.1</jackson.version>
    <lit-html.version>3.3.3</lit-html.version>

    <junit.version>6.1.3</junit.version>
    <archunit.version>1.5.1</archunit.version>
    <choco.version>6.0.2</choco.version>
    <jmh.version>1.37</jmh.version>
    <slf4j.version>2.0.20</slf4j.version>
    <closure.version>v20261118</closure.version>
    <playwright.version>1.66.1</playwright.version>
    <axe.version>4.11.3</axe.version>

    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <google-java-format.version>2.0.0</google-java-format.version>

    <!-- The tiers: `mvn test` leaves out the tests with these tags, -Ppackages fewer, and -Pfull none. See CONTRIBUTING.md. -->
    <tests.full>full | (hosts &amp; !wave)</tests.full>
    <excludedGroups>ci | ${tests.full}</excludedGroups>
    <systole.random.documents>500</systole.random.documents>
    <systole.simulation.transitions>1000</systole.simulation.transitions>

    <rewrite>false</rewrite>
    <!-- The test classes of a module run side by side, the tests of a class in turn. -->
    <tests.parallel>true</tests.parallel>
    <!-- How many test classes run at once. It is also the pool's limit: otherwise JUnit adds a thread for each one that waits. -->
    <tests.threads>3</tests.threads>
    <tests.executor>fork_join_pool</tests.executor>
    <!-- Tests run for seconds: optimising their code costs more than it gains. -->
    <tests.compiler>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m</tests.compiler>
    <tests.junit>
      junit.jupiter.execution.parallel.enabled=${tests.parallel}
      junit.jupiter.execution.parallel.mode.classes.default=concurrent
      junit.jupiter.execution.parallel.config.executor-service=${tests.executor}
      junit.jupiter.testclass.order.default=org.junit.jupiter.api.ClassOrderer$OrderAnnotation
      junit.jupiter.execution.parallel.config.strategy=fixed
      junit.jupiter.execution.parallel.config.fixed.parallelism=${tests.threads}
      junit.jupiter.execution.parallel.config.fixed.max-pool-size=${tests.threads}
    </tests.junit>

    <!-- Surefire (*Test) and Failsafe (*IT) both read these. Huge pages save processor time; only Java on Linux knows that option. -->
    <argLine>${tests.compiler} -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -XX:+UseSerialGC -Xmn200m -XX:MetaspaceSize=256m --enable-native-access=ALL-UNNAMED</argLine>
    <trimStackTrace>true</trimStackTrace>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- All of Jetty has one version, also the parts that Javalin brings. -->
      <dependency>
        <groupId>org.eclipse.jetty</groupId>
        <artifactId>jetty-bom</artifactId>
        <version>${jetty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.eclipse.jetty.ee10</groupId>
        <artifactId>jetty-ee10-bom</artifactId>
        <version>${jetty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-model</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-cib</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-transition</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-scheduler</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-simulator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-control</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-simulated</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-pacemaker</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-host</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-http</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-schedulerd</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-operator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.systole</groupId>
        <artifactId>systole-clusters</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml</groupId>
        <artifactId>aalto-xml</artifactId>
        <version>${aalto.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-compress</artifactId>
        <version>${commons-compress.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tukaani</groupId>
        <artifactId>xz</artifactId>
        <version>${xz.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>io.javalin</groupId>
        <artifactId>javalin</artifactId>
        <version>${javalin.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-core</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.dataformat</groupId>
        <artifactId>jackson-dataformat-yaml</artifactId>
        <version>${jackson.version}</version>
        <!-- Only its generator is used. -->
        <exclusions>
          <exclusion>
            <groupId>tools.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.choco-solver</groupId>
        <artifactId>choco-solver</artifactId>
        <version>${choco.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-jdk14</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.javascript</groupId>
        <artifactId>closure-compiler</artifactId>
        <version>${closure.version}</version>
      </dependency>
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${playwright.version}</version>
      </dependency>
      <dependency>
        <groupId>com.deque.html.axe-core</groupId>
        <artifactId>playwright</artifactId>
        <version>${axe.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- What every module has: the nullness annotations, and JUnit for its tests. -->
  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/${build.folder}</directory>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
          <configuration>
            <filesets>
              <fileset>
                <directory>target</directory>
              </fileset>
            </filesets>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <release>${java.release}</release>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all,-path,-processing,-restricted,-serial,-try,-this-escape</arg>
              <!-- Otherwise Java generates code for each concatenation when it first runs, which slows each start. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!-- With -Dtest and -am, most modules do not have that test. -->
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <excludedEnvironmentVariables>COLUMNS</excludedEnvironmentVariables>
            <properties>
              <configurationParameters>${tests.junit}</configurationParameters>
            </properties>
            <systemPropertyVariables>
              <!-- The top folder of the project, for tests that read scenarios, examples or reference data. -->
              <systole.home>${maven.multiModuleProjectDirectory}</systole.home>
              <!-- -Drewrite=true lets scenario tests write what they got over what they expected. -->
              <systole.rewrite>${rewrite}</systole.rewrite>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <!-- Runs the tests that need real hosts or a browser, or take minutes, in the modules that declare it. Configured like Surefire. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <excludedEnvironmentVariables>COLUMNS</excludedEnvironmentVariables>
            <properties>
              <configurationParameters>${tests.junit}</configurationParameters>
            </properties>
            <systemPropertyVariables>
              <systole.home>${maven.multiModuleProjectDirectory}</systole.home>
              <systole.rewrite>${rewrite}</systole.rewrite>
            </systemPropertyVariables>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <!-- The modules of proof have tests only. -->
            <skipIfEmpty>true</skipIfEmpty>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <includes>
                <include>src/**/*.java</include>
              </includes>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
                <style>AOSP</style>
                <reflowLongStrings>false</reflowLongStrings>
                <!-- Comments keep the line breaks their writer gave them. -->
                <formatJavadoc>false</formatJavadoc>
              </googleJavaFormat>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <!-- Without this, `mvn install` would leave ${revision} in the installed POMs, where Maven 3 can't resolve it. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <executions>
          <execution>
            <phase>verify</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>resolveCiFriendliesOnly</flattenMode>
              <updatePomFile>true</updatePomFile>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The packages contain the runtime of the JDK that builds them, so a newer one is refused as well. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>versions</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,26)</version>
                  <message>Systole needs a JDK 25, and Maven runs on Java ${java.version}. Set JAVA_HOME to a JDK 25, for example from https://adoptium.net.</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>Systole needs Maven 3.10 or newer, and this is ${maven.version}. Get it from https://maven.apache.org.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>formatting</id>
            <phase>verify</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- What CI runs: the static checks, the Debian package and the RPM in app/packages/target, and more tests.
         The compiler runs inside Maven: .mvn/jvm.config opens its packages to Error Prone and NullAway. -->
    <profile>
      <id>packages</id>
      <properties>
        <build.folder>target</build.folder>
        <excludedGroups>${tests.full}</excludedGroups>
        <!-- One line, as the compiler wants it. Named checks are errors or are off; all others stay as Error Prone ships them. -->
        <errorprone>-Xplugin:ErrorProne -XepExcludedPaths:.*/target/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -Xep:MissingSummary:OFF -Xep:StringSplitter:OFF -Xep:StringConcatToTextBlock:OFF</errorprone>
      </properties>
      <modules>
        <module>app/packages</module>
        <!-- Last, because it reports on all others. -->
        <module>proof/summary</module>
      </modules>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                  <arg>${errorprone}</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${errorprone.version}</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>${nullaway.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

    <!-- With -Ppackages: all tests but those of a release, and larger random samples. -->
    <profile>
      <id>full</id>
      <properties>
        <excludedGroups/>
        <systole.random.documents>2500</systole.random.documents>
        <systole.simulation.transitions>4000</systole.simulation.transitions>
      </properties>
    </profile>

    <!-- With -Ppackages: builds the packages without the static checks. -->
    <profile>
      <id>quick</id>
      <activation>
        <property>
          <name>quick</name>
        </property>
      </activation>
      <properties>
        <build.folder>target/quick</build.folder>
        <errorprone/>
      </properties>
    </profile>

    <!-- -Dtest=NAME runs these tests, whatever their tier. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups/>
      </properties>
    </profile>

    <!-- -Dit.test=NAME runs only these integration tests, whatever their tier, and without the unit tests of the modules that they need. -->
    <profile>
      <id>named-integration-tests</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups/>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-surefire-plugin</artifactId>
              <configuration>
                <skipTests>true</skipTests>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
