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

  <artifactId>ordeal-system-tests</artifactId>
  <name>Ordeal: system tests</name>
  <description>Tests with real clusters, and the plug-in that scores Ordeal on forks of Apache RocketMQ. Not part of a release.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- This module is built last, so no other tests run meanwhile. -->
    <forkCount>2</forkCount>
    <failsafe.runOrder>alphabetical</failsafe.runOrder>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.javassist</groupId>
      <artifactId>javassist</artifactId>
      <version>${javassist.version}</version>
    </dependency>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-cli</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- One cluster at a time: two of them on two cores make each other's runs 'unknown'. -->
          <forkCount>1</forkCount>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- The launcher of a checkout finds it beside the plug-in. -->
            <id>gather-class-path</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <includeArtifactIds>javassist</includeArtifactIds>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The gate, by the plugin that users have. -->
      <id>chaos</id>
      <dependencies>
        <dependency>
          <groupId>org.ordeal</groupId>
          <artifactId>ordeal-distribution</artifactId>
          <!-- For the order of the build: the plugin resolves it. -->
          <type>pom</type>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.ordeal</groupId>
            <artifactId>ordeal-maven-plugin</artifactId>
            <version>${project.version}</version>
            <executions>
              <execution>
                <id>chaos-gate</id>
                <goals>
                  <goal>gate</goal>
                </goals>
                <configuration>
                  <skip>false</skip>
                  <keepGoing>true</keepGoing>
                  <workingDirectory>${maven.multiModuleProjectDirectory}</workingDirectory>
                  <store>${maven.multiModuleProjectDirectory}/target/ordeal</store>
                  <cacheDirectory>${maven.multiModuleProjectDirectory}/target/ordeal-release</cacheDirectory>
                  <!-- Our pipelines publish target/ordeal/junit.xml, which exists even if this module is not reached. -->
                  <reportsDirectory>${project.build.directory}/gate</reportsDirectory>
                  <environmentVariables>
                    <ORDEAL_TOXIPROXY>${ordeal.toxiproxy}</ORDEAL_TOXIPROXY>
                    <!-- Each build is a new release, which would not repay its ahead-of-time caches. -->
                    <ORDEAL_BUILD>never</ORDEAL_BUILD>
                    <ORDEAL_JAVA_OPTIONS>-XX:TieredStopAtLevel=1</ORDEAL_JAVA_OPTIONS>
                  </environmentVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
