package io.reprise.broker.ra.outbound;

import java.util.Collections;
import java.util.Hashtable;
import javax.naming.Binding;
import javax.naming.Context;
import javax.naming.Name;
import javax.naming.NameClassPair;
import javax.naming.NameParser;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.OperationNotSupportedException;

/** A JNDI context whose entries are computed from their names, and so cannot be listed or changed. */
@SuppressWarnings("BanJNDI") // It calls only its own lookup.
abstract class LookupOnlyContext implements Context {
    @Override
    public Object lookup(Name name) throws NamingException {
        return lookup(String.join("/", Collections.list(name.getAll())));
    }

    @Override
    public Object lookupLink(Name name) throws NamingException {
        return lookup(name);
    }

    @Override
    public Object lookupLink(String name) throws NamingException {
        return lookup(name);
    }

    @Override
    public void close() {}

    @Override
    public void bind(Name name, Object value) throws NamingException {
        throw unsupported();
    }

    @Override
    public void bind(String name, Object value) throws NamingException {
        throw unsupported();
    }

    @Override
    public void rebind(Name name, Object value) throws NamingException {
        throw unsupported();
    }

    @Override
    public void rebind(String name, Object value) throws NamingException {
        throw unsupported();
    }

    @Override
    public void unbind(Name name) throws NamingException {
        throw unsupported();
    }

    @Override
    public void unbind(String name) throws NamingException {
        throw unsupported();
    }

    @Override
    public void rename(Name from, Name to) throws NamingException {
        throw unsupported();
    }

    @Override
    public void rename(String from, String to) throws NamingException {
        throw unsupported();
    }

    @Override
    public NamingEnumeration<NameClassPair> list(Name name) throws NamingException {
        throw unsupported();
    }

    @Override
    public NamingEnumeration<NameClassPair> list(String name) throws NamingException {
        throw unsupported();
    }

    @Override
    public NamingEnumeration<Binding> listBindings(Name name) throws NamingException {
        throw unsupported();
    }

    @Override
    public NamingEnumeration<Binding> listBindings(String name) throws NamingException {
        throw unsupported();
    }

    @Override
    public Context createSubcontext(Name name) throws NamingException {
        throw unsupported();
    }

    @Override
    public Context createSubcontext(String name) throws NamingException {
        throw unsupported();
    }

    @Override
    public void destroySubcontext(Name name) throws NamingException {
        throw unsupported();
    }

    @Override
    public void destroySubcontext(String name) throws NamingException {
        throw unsupported();
    }

    @Override
    public NameParser getNameParser(Name name) throws NamingException {
        throw unsupported();
    }

    @Override
    public NameParser getNameParser(String name) throws NamingException {
        throw unsupported();
    }

    @Override
    public Name composeName(Name name, Name prefix) throws NamingException {
        throw unsupported();
    }

    @Override
    public String composeName(String name, String prefix) throws NamingException {
        throw unsupported();
    }

    @Override
    public Object addToEnvironment(String property, Object value) throws NamingException {
        throw unsupported();
    }

    @Override
    public Object removeFromEnvironment(String property) throws NamingException {
        throw unsupported();
    }

    @Override
    public Hashtable<?, ?> getEnvironment() throws NamingException {
        throw unsupported();
    }

    private NamingException unsupported() throws NamingException {
        return new OperationNotSupportedException(getNameInNamespace() + " supports only lookups");
    }
}
