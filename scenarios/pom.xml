<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rulemaker</groupId>
    <artifactId>rulemaker</artifactId>
    <version>0.5.0</version>
  </parent>
  <artifactId>rulemaker-scenarios</artifactId>
  <name>Rulemaker scenarios</name>

  <properties>
    <test.processes>2</test.processes>
    <test.order>alphabetical</test.order>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.rulemaker</groupId>
      <artifactId>rulemaker-analysis</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rulemaker</groupId>
      <artifactId>rulemaker-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rulemaker</groupId>
      <artifactId>rulemaker-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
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
</project>
