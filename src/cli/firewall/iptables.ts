import { sha256 } from "../../protocols/formats/sha256.js";
import { publishedSources, type ServerFirewall } from "../../topology/plan/firewall/openings.js";

/**
 * Returns the iptables rules that close the stack's Docker networks, as arguments. They are for the table `mangle`:
 * Docker puts its own rules first in `filter`, and its nftables backend has no chain DOCKER-USER.
 */
export function forwardRulesOf(firewall: ServerFirewall) {
  // A chain's name has at most 28 characters.
  const chain = `consortium-${sha256(firewall.stack).slice(0, 8)}`;
  const rules = [
    "-m conntrack --ctstate ESTABLISHED,RELATED -j RETURN",
    ...firewall.subnets.map((subnet) => `-s ${subnet} -d ${subnet} -j RETURN`),
    ...publishedSources(firewall).flatMap(({ port, networks }) =>
      networks.map(
        (network) => `-s ${network} -p tcp -m conntrack --ctstate DNAT --ctorigdstport ${port} -j RETURN`,
      ),
    ),
    ...firewall.subnets.map((subnet) => `-d ${subnet} -j DROP`),
  ];
  return { chain, rules };
}
