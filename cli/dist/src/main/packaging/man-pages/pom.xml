<?xml version="1.0" encoding="UTF-8"?>
<!-- The libraries of ManPages.java. Not a module, so that only ./package downloads them. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rulemaker</groupId>
    <artifactId>rulemaker</artifactId>
    <version>0.5.0</version>
    <relativePath>../../../../../../pom.xml</relativePath>
  </parent>
  <artifactId>rulemaker-man-pages</artifactId>
  <dependencies>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli-codegen</artifactId>
      <version>${picocli.version}</version>
    </dependency>
    <dependency>
      <groupId>org.asciidoctor</groupId>
      <artifactId>asciidoctorj</artifactId>
      <version>3.0.1</version>
    </dependency>
  </dependencies>
</project>
