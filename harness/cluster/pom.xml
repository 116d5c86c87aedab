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

  <artifactId>ordeal-cluster</artifactId>
  <name>Ordeal: cluster</name>
  <description>Starts systems under test as processes or containers.</description>

  <properties>
    <!-- With 'required', the build fails if it cannot compile the clock library. -->
    <ordeal.clock>optional</ordeal.clock>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-model</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-faults</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-workloads</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-simulation</artifactId>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers-toxiproxy</artifactId>
    </dependency>
    <dependency>
      <!-- Maven's resolver with the user's settings, outside Maven. -->
      <groupId>eu.maveniverse.maven.mima.runtime</groupId>
      <artifactId>standalone-static</artifactId>
      <version>${mima.version}</version>
      <exclusions>
        <exclusion>
          <!-- For Maven's dependency injection, which the supplier replaces. -->
          <groupId>org.ow2.asm</groupId>
          <artifactId>asm</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>eu.maveniverse.maven.mima</groupId>
      <artifactId>context</artifactId>
      <version>${mima.version}</version>
    </dependency>
    <dependency>
      <!-- Writes images. After Testcontainers and the resolver, whose newer commons-compress and HTTP client
           must win. The exclusions serve only registries and the search for a main class. -->
      <groupId>com.google.cloud.tools</groupId>
      <artifactId>jib-core</artifactId>
      <version>${jib.version}</version>
      <exclusions>
        <exclusion>
          <groupId>com.google.auth</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.opencensus</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.ow2.asm</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- Jib's version: one of its constructors takes an ImmutableSet. -->
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jacoco</groupId>
      <artifactId>org.jacoco.core</artifactId>
      <version>${jacoco.version}</version>
    </dependency>
    <dependency>
      <groupId>io.github.java-diff-utils</groupId>
      <artifactId>java-diff-utils</artifactId>
      <version>${javadiffutils.version}</version>
    </dependency>
    <dependency>
      <groupId>javax.inject</groupId>
      <artifactId>javax.inject</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- For the order of the build only: tests start the packaged broker as a process. -->
      <groupId>org.ordeal</groupId>
      <artifactId>ordeal-reference-broker</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The library of the fault 'clock', for each processor that has a C compiler here. -->
      <id>clock</id>
      <activation>
        <os>
          <name>linux</name>
        </os>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>clock</id>
                <phase>process-classes</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>sh</executable>
                  <arguments>
                    <argument>${project.basedir}/src/main/c/compile</argument>
                    <argument>${project.build.outputDirectory}/org/ordeal/cluster</argument>
                    <argument>${os.arch}</argument>
                    <argument>${ordeal.clock}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>archive</id>
      <properties>
        <ordeal.clock>required</ordeal.clock>
      </properties>
    </profile>
    <profile>
      <id>release</id>
      <properties>
        <ordeal.clock>required</ordeal.clock>
      </properties>
    </profile>
  </profiles>
</project>
