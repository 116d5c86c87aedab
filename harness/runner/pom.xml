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

  <artifactId>ordeal-runner</artifactId>
  <name>Ordeal: runner</name>
  <description>Plans and executes one run: load, faults, recovery and drain.</description>

  <dependencies>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-stores</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-verdict</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-findings</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-reports</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-history</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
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
            <!-- Fixtures for the tests of other modules. Maven resolves this jar also where it skips tests. -->
            <id>fixtures</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
