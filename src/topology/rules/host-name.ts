/** Names that Docker writes to every container's /etc/hosts, before the planned entries. */
const written = /^(localhost|ip6-(localhost|loopback|localnet|mcastprefix|allnodes|allrouters))$/;

/** Domains whose names resolve without /etc/hosts: RFC 6761, and Docker Desktop's own. */
const reserved = /(^|\.)(localhost|docker\.internal)$/;

/** Up to four numbers are an IPv4 address in a short form: `1` is 0.0.0.1 (inet_aton, Java's InetAddress). */
const numbers = /^(\d+|0x[0-9a-f]*)(\.(\d+|0x[0-9a-f]*)){0,3}$/;

/** Returns why a name would not resolve through its host entry, or undefined if it does. */
export function hostNameProblem(host: string): string | undefined {
  const name = host.toLowerCase();
  if (numbers.test(name)) return "it is parsed as an IP address";
  return written.test(name) || reserved.test(name) ? "it always resolves to the local machine" : undefined;
}
