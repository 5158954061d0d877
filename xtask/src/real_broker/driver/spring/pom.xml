<?xml version="1.0" encoding="UTF-8"?>
<!-- Resolves the class path of a Spring application that uses one starter or binder. xtask
     selects the profile, sets the versions and compiles the driver with javac. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>lockstep</groupId>
  <artifactId>spring-driver</artifactId>
  <version>0.1.0</version>
  <packaging>pom</packaging>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <profiles>
    <profile>
      <id>starter</id>
      <dependencies>
        <dependency>
          <groupId>org.apache.rocketmq</groupId>
          <artifactId>rocketmq-spring-boot-starter</artifactId>
          <version>${library.version}</version>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>stream</id>
      <dependencies>
        <dependency>
          <groupId>com.alibaba.cloud</groupId>
          <artifactId>spring-cloud-starter-stream-rocketmq</artifactId>
          <version>${library.version}</version>
          <exclusions>
            <!-- Spring has its own copy of these classes, and warns of a second one. -->
            <exclusion>
              <groupId>commons-logging</groupId>
              <artifactId>commons-logging</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <!-- Binder 2.2.6 needs an ObjectMapper bean, which a web application gets from this. -->
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-json</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
