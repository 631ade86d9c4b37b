<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rulemaker</groupId>
    <artifactId>rulemaker-engine-modules</artifactId>
    <version>0.5.0</version>
  </parent>
  <artifactId>rulemaker-admin</artifactId>
  <name>Rulemaker admin</name>
  <description>The typed admin API</description>

  <dependencies>
    <dependency>
      <groupId>io.rulemaker</groupId>
      <artifactId>rulemaker-common</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rulemaker</groupId>
      <artifactId>rulemaker-analysis</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rulemaker</groupId>
      <artifactId>rulemaker-fencing</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rulemaker</groupId>
      <artifactId>rulemaker-membership</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.java-diff-utils</groupId>
      <artifactId>java-diff-utils</artifactId>
    </dependency>
    <dependency>
      <groupId>org.relaxng</groupId>
      <artifactId>jing</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rulemaker</groupId>
      <artifactId>rulemaker-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Other modules' tests use the test helpers. The jar must exist even if it is empty. -->
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <skip>false</skip>
              <excludes>
                <exclude>logback-test.xml</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
