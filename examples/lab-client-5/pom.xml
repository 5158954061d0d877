<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>lockstep-lab-client-5</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- After a change, check that the servers still listen only on 127.0.0.1. -->
    <servers.version>5.3.3</servers.version>
  </properties>

  <dependencies>
    <!-- Keep the client first: the servers bring other classes of the same names. -->
    <dependency>
      <groupId>org.apache.rocketmq</groupId>
      <artifactId>rocketmq-client-java</artifactId>
      <version>5.0.8</version>
    </dependency>

    <!-- Only the local cluster needs the rest. -->
    <dependency>
      <groupId>org.apache.rocketmq</groupId>
      <artifactId>rocketmq-namesrv</artifactId>
      <version>${servers.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.rocketmq</groupId>
      <artifactId>rocketmq-proxy</artifactId>
      <version>${servers.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>25</version>
                  <message>This lab needs JDK 25 or later, but Maven runs on Java ${java.version}. Install a newer JDK, and set JAVA_HOME to its folder.
本实验需要 JDK 25 或更高版本，但 Maven 运行在 Java ${java.version} 上。请安装较新的 JDK，并把 JAVA_HOME 设为它的目录。</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>This lab needs Maven 3.10 or later, but this is ${maven.version}. Install a newer Maven.
本实验需要 Maven 3.10 或更高版本，但当前版本是 ${maven.version}。请安装较新的 Maven。</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <proc>none</proc>
          <compilerArgs>
            <arg>-Xlint:all</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <!-- Runs Main in Maven's JVM, so that no stack trace of Maven follows the lab's messages. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration>
          <mainClass>lab.Main</mainClass>
          <systemProperties>
            <systemProperty>
              <key>lab.folder</key>
              <value>${project.basedir}</value>
            </systemProperty>
          </systemProperties>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
