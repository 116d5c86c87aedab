<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.ordeal</groupId>
    <artifactId>ordeal</artifactId>
    <version>2.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>ordeal-lint</artifactId>
  <name>Ordeal: lint</name>
  <description>Finds mistakes in RocketMQ's property files, Compose files and manifests.</description>

  <dependencies>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-verdict</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-findings</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
  </dependencies>
</project>
