<?xml version="1.0" encoding="UTF-8"?>
<!-- Maven 3.8 cannot read @Named from a Java 17 class -->
<component-set>
  <components>
    <component>
      <role>org.codehaus.plexus.compiler.Compiler</role>
      <role-hint>caching-javac</role-hint>
      <implementation>io.reprise.broker.compiler.CachingCompiler</implementation>
    </component>
  </components>
</component-set>
