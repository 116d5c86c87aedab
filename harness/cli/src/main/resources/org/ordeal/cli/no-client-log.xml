<!-- Apache's client in the harness's own JVM: by default it would log into the user's home. -->
<configuration>
  <root level="OFF"/>
</configuration>
