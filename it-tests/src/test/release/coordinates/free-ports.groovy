// Finds an offset at which the IIOP, HTTP, HTTPS and management ports are free.
def isFree = { int port ->
    try {
        new ServerSocket(port, 1, InetAddress.loopbackAddress).close()
        true
    } catch (BindException inUse) {
        false
    }
}
int offset = (10_000..20_000).toList().shuffled().find { shift -> [3528, 8080, 8443, 9990].every { isFree(it + shift) } }
Properties ports = context.get('userProperties')
ports.setProperty('wildfly.port.offset', offset as String)
ports.setProperty('wildfly.management.port', (9990 + offset) as String)
true
