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

  <artifactId>ordeal-example</artifactId>
  <name>Ordeal: examples for JUnit</name>

  <properties>
    <spring-boot.version>4.2.1</spring-boot.version>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <!-- As in a project of somebody else: nothing of the harness is on the class path. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <!-- Apache's starter would bring Spring 5. -->
        <groupId>org.springframework</groupId>
        <artifactId>spring-framework-bom</artifactId>
        <version>7.1.1</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <!-- gRPC names its own parts by version ranges, for which Maven would ask every repository. -->
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>1.86.0</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.apache.rocketmq</groupId>
      <artifactId>rocketmq-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.rocketmq</groupId>
      <artifactId>rocketmq-client-java</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter</artifactId>
      <version>${spring-boot.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-test</artifactId>
      <version>${spring-boot.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Without a second copy of the classes that the gRPC client has. -->
      <groupId>org.apache.rocketmq</groupId>
      <artifactId>rocketmq-spring-boot</artifactId>
      <version>2.3.6</version>
      <scope>test</scope>
      <exclusions>
        <exclusion><groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-acl</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-junit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- There is no main code, and Maven warns about an empty jar. -->
    <resources>
      <resource>
        <directory>../..</directory>
        <includes><include>LICENSE</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
  </build>

  <profiles>
    <profile>
      <id>integration</id>
      <dependencies>
        <dependency>
          <groupId>org.ordeal</groupId>
          <artifactId>ordeal-distribution</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- For the order of the build: a test installs it. -->
          <groupId>org.ordeal</groupId>
          <artifactId>ordeal-maven-plugin</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <environmentVariables>
                <!-- Nothing is left in the user's cache, and no cache of the JVM is made beside the test. -->
                <XDG_CACHE_HOME>${project.build.directory}/cache</XDG_CACHE_HOME>
                <ORDEAL_BUILD>never</ORDEAL_BUILD>
              </environmentVariables>
              <!-- Without ordeal.home: the example takes the release from its class path. -->
              <systemPropertyVariables combine.self="override">
                <rocketmq.log.root>${project.build.directory}/client-logs</rocketmq.log.root>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
