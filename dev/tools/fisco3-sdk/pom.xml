<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>consortium.tools</groupId>
  <artifactId>fisco3-sdk</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <!-- Supports the nodes 3.2 and 3.7. -->
    <sdk.version>3.8.0</sdk.version>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.fisco-bcos.java-sdk</groupId>
      <artifactId>fisco-bcos-java-sdk</artifactId>
      <version>${sdk.version}</version>
    </dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>
</project>
