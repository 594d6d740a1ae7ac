package io.reprise.broker.compiler;

import javax.tools.JavaCompiler;
import org.codehaus.plexus.compiler.javac.InProcessCompiler;
import org.codehaus.plexus.compiler.javac.JavacCompiler;
import org.codehaus.plexus.compiler.javac.JavaxToolsCompiler;

/** Offers {@link CachingJavac} to maven-compiler-plugin as a {@code compilerId}. */
public final class CachingCompiler extends JavacCompiler {
    @Override
    protected InProcessCompiler inProcessCompiler() {
        return new JavaxToolsCompiler() {
            @Override
            protected JavaCompiler newJavaCompiler() {
                return new CachingJavac();
            }
        };
    }
}
