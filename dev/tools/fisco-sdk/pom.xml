<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>consortium.tools</groupId>
  <artifactId>fisco-sdk</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <!-- The latest 2.x release. test/e2e/fisco-sdk.test.ts also tests older ones with -Dsdk.version. -->
    <sdk.version>2.10.1</sdk.version>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.fisco-bcos.java-sdk</groupId>
      <artifactId>fisco-bcos-java-sdk</artifactId>
      <version>${sdk.version}</version>
      <exclusions>
        <!-- Older versions include their own logger. -->
        <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-log4j12</artifactId></exclusion>
        <exclusion><groupId>log4j</groupId><artifactId>log4j</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>
</project>
