<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.ordeal</groupId>
    <artifactId>ordeal</artifactId>
    <version>2.0.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>ordeal-workloads</artifactId>
  <name>Ordeal: workloads</name>

  <dependencies>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-checks</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.rocketmq</groupId>
      <artifactId>rocketmq-tools</artifactId>
      <!-- Only Apache's servers and mqadmin's two commands for RocksDB use these. See ApacheLibrariesTest. -->
      <exclusions>
        <exclusion><groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-auth</artifactId></exclusion>
        <exclusion><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></exclusion>
        <exclusion><groupId>io.grpc</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>io.opentelemetry</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.squareup.okio</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.apache.tomcat</groupId><artifactId>annotations-api</artifactId></exclusion>
        <exclusion><groupId>org.reflections</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.alibaba</groupId><artifactId>fastjson</artifactId></exclusion>
        <exclusion><groupId>com.googlecode.concurrentlinkedhashmap</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>commons-beanutils</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>commons-digester</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>commons-logging</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>io.netty</groupId><artifactId>netty-all</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- The client's transport names its interfaces when it answers a broker's request. -->
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- With what it depends on, the part of netty-all that the client uses. -->
      <groupId>io.netty</groupId>
      <artifactId>netty-handler-proxy</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-classes-epoll</artifactId>
    </dependency>
    <dependency>
      <!-- Without it, the server in Apache's remoting library drops every connection. -->
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-haproxy</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- 27 MB: fetched when a run or an audit first goes through a proxy. -->
    <dependency>
      <groupId>org.apache.rocketmq</groupId>
      <artifactId>rocketmq-client-java</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- Apache's client writes its logs below it. -->
            <user.home>${project.build.directory}</user.home>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- Apache's client writes its logs below it. -->
            <user.home>${project.build.directory}</user.home>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
