<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rulemaker</groupId>
    <artifactId>rulemaker-engine-modules</artifactId>
    <version>0.5.0</version>
  </parent>
  <artifactId>rulemaker-membership</artifactId>
  <name>Rulemaker membership</name>
  <description>Elections, leases, replication and fencing coordination</description>

  <dependencies>
    <dependency>
      <groupId>io.rulemaker</groupId>
      <artifactId>rulemaker-controller</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
