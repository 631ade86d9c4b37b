<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.rulemaker</groupId>
  <artifactId>rulemaker</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Rulemaker</name>
  <description>A rule-engine-driven high-availability cluster resource manager</description>

  <modules>
    <module>rules</module>
    <module>engine</module>
    <module>transport</module>
    <module>agents</module>
    <module>fencing</module>
    <module>scenarios</module>
    <module>cli</module>
    <module>test-harness</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>
    <drools.version>10.2.0</drools.version>
    <camel.version>4.22.0</camel.version>
    <kafka.version>4.4.0</kafka.version>
    <jgroups.version>5.5.7.Final</jgroups.version>
    <jackson.version>2.22.4</jackson.version>
    <picocli.version>4.7.7</picocli.version>
    <slf4j.version>2.0.17</slf4j.version>
    <logback.version>1.5.35</logback.version>
    <junit.version>5.14.4</junit.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <archunit.version>1.4.1</archunit.version>
    <errorprone.version>2.31.0</errorprone.version>
    <surefire.version>3.5.3</surefire.version>
    <!-- Tests of the corpus, and those that take long, are tagged; -DexcludedGroups=none runs all. -->
    <excludedGroups>long</excludedGroups>
    <argLine/>
    <!-- How many processes share the test classes of a module: 2 where they mostly wait. -->
    <test.processes>1</test.processes>
    <!-- Modules whose tests run real hosts and clocks set this to 1: a failed test is tried once
         more, and listed as a flake in the summary of the build. A flake is a fault to look into. -->
    <surefire.rerunFailingTestsCount>0</surefire.rerunFailingTestsCount>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.drools</groupId>
        <artifactId>drools-engine</artifactId>
        <version>${drools.version}</version>
      </dependency>
      <dependency>
        <groupId>org.drools</groupId>
        <artifactId>drools-mvel</artifactId>
        <version>${drools.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>1.87</version>
      </dependency>
      <dependency>
        <groupId>io.github.java-diff-utils</groupId>
        <artifactId>java-diff-utils</artifactId>
        <version>4.18</version>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>1.8</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-compress</artifactId>
        <version>1.28.0</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>preact</artifactId>
        <version>10.24.3</version>
      </dependency>
      <dependency>
        <groupId>net.java.dev.jna</groupId>
        <artifactId>jna</artifactId>
        <version>5.18.1</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka_2.13</artifactId>
        <version>${kafka.version}</version>
        <exclusions>
          <!-- All log through slf4j; JGroups would prefer this, and print where members speak. -->
          <exclusion>
            <groupId>org.apache.logging.log4j</groupId>
            <artifactId>log4j-core</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-server</artifactId>
        <version>${kafka.version}</version>
        <exclusions>
          <!-- All log through slf4j; JGroups would prefer this, and print where members speak. -->
          <exclusion>
            <groupId>org.apache.logging.log4j</groupId>
            <artifactId>log4j-core</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <!-- The version that the broker of the tests asks for is not published. -->
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-tools-api</artifactId>
        <version>4.3.1</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rulemaker</groupId>
        <artifactId>rulemaker-rules</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rulemaker</groupId>
        <artifactId>rulemaker-engine</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rulemaker</groupId>
        <artifactId>rulemaker-transport</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rulemaker</groupId>
        <artifactId>rulemaker-agents</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rulemaker</groupId>
        <artifactId>rulemaker-fencing</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rulemaker</groupId>
        <artifactId>rulemaker-scenarios</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rulemaker</groupId>
        <artifactId>rulemaker-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.kie</groupId>
          <artifactId>kie-maven-plugin</artifactId>
          <version>${drools.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.4.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.13.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.3</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>2.44.5</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <showWarnings>true</showWarnings>
          <parameters>true</parameters>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <trimStackTrace>false</trimStackTrace>
          <forkCount>${test.processes}</forkCount>
          <!-- The longest ones, which use real processes, come first. -->
          <runOrder>reversealphabetical</runOrder>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <googleJavaFormat>
              <version>1.24.0</version>
            </googleJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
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
    <profile>
      <!-- Error Prone and the look for dependencies that are unused, or have known holes, run in the test command (-Pstatic-checks); the launcher's first build skips them to stay quick. -->
      <id>static-checks</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/.*</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>no-known-holes</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <bannedDependencies>
                      <message>These versions have known holes; see the list in pom.xml.</message>
                      <!-- Of what we use, directly or not, the versions before the holes were closed. -->
                      <excludes>
                        <exclude>com.fasterxml.jackson.core:jackson-core:(,2.15.0)</exclude> <!-- CVE-2025-52999 -->
                        <exclude>com.fasterxml.jackson.core:jackson-databind:(,2.14.0)</exclude> <!-- CVE-2022-42003, CVE-2022-42004 -->
                        <exclude>org.yaml:snakeyaml:(,2.0)</exclude> <!-- CVE-2022-1471 -->
                        <exclude>ch.qos.logback:*:(,1.5.19)</exclude> <!-- CVE-2024-12798, CVE-2025-11226 -->
                        <exclude>log4j:log4j</exclude> <!-- CVE-2019-17571 and others; never mended -->
                        <exclude>org.apache.logging.log4j:log4j-core:(,2.17.1)</exclude> <!-- CVE-2021-44228, CVE-2021-44832 -->
                        <exclude>org.apache.commons:commons-compress:(,1.26.0)</exclude> <!-- CVE-2024-25710, CVE-2024-26308 -->
                        <exclude>org.apache.commons:commons-lang3:(,3.18.0)</exclude> <!-- CVE-2025-48924 -->
                        <exclude>commons-lang:commons-lang</exclude> <!-- CVE-2025-48924; never mended -->
                        <exclude>commons-io:commons-io:(,2.14.0)</exclude> <!-- CVE-2024-47554 -->
                        <exclude>org.apache.camel:*:(,4.10.3)</exclude> <!-- CVE-2025-27636, CVE-2025-29891 -->
                        <exclude>org.apache.kafka:kafka-clients:(,3.9.1)</exclude> <!-- CVE-2025-27817, CVE-2025-27818 -->
                        <exclude>org.lz4:lz4-java</exclude> <!-- CVE-2025-12183, CVE-2025-66566; goes on as at.yawk.lz4 -->
                        <exclude>at.yawk.lz4:lz4-java:(,1.10.1)</exclude> <!-- CVE-2025-66566 -->
                        <exclude>org.xerial.snappy:snappy-java:(,1.1.10.4)</exclude> <!-- CVE-2023-43642 -->
                        <exclude>org.jgroups:jgroups:(,4.0.0)</exclude> <!-- CVE-2016-2141 -->
                        <exclude>org.drools:*:(,8.0.0)</exclude> <!-- CVE-2021-41411, CVE-2022-1415 -->
                      </excludes>
                    </bannedDependencies>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>only-what-is-used</id>
                <goals>
                  <goal>analyze-only</goal>
                </goals>
                <configuration>
                  <failOnWarning>true</failOnWarning>
                  <ignoreNonCompile>true</ignoreNonCompile>
                  <!-- What comes with a dependency is there as long as that is. -->
                  <ignoredUsedUndeclaredDependencies>
                    <ignoredUsedUndeclaredDependency>*</ignoredUsedUndeclaredDependency>
                  </ignoredUsedUndeclaredDependencies>
                  <ignoredNonTestScopedDependencies>
                    <ignoredNonTestScopedDependency>io.rulemaker:*</ignoredNonTestScopedDependency>
                  </ignoredNonTestScopedDependencies>
                  <!-- Camel finds them by the names in routes, the rule engine its parts at run time. -->
                  <ignoredUnusedDeclaredDependencies>
                    <ignoredUnusedDeclaredDependency>org.apache.camel:*</ignoredUnusedDeclaredDependency>
                    <ignoredUnusedDeclaredDependency>org.drools:*</ignoredUnusedDeclaredDependency>
                  </ignoredUnusedDeclaredDependencies>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
