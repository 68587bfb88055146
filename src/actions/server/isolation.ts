/** Shell code that observes Docker's firewall rules. A setting may come from daemon.json or a flag, so neither is read. */

import { quote } from "../../runtime/ssh/quote.js";
import { labelKey } from "../../runtime/stored-names.js";

/**
 * Sets `$rules` to the rules of every firewall backend. `iptables-legacy-save` reads only the tables that are loaded, so
 * it loads no module.
 */
const readRules = `rules=$({ iptables-save; iptables-nft-save; iptables-legacy-save; nft list table ip docker-bridges; } 2>/dev/null) || :`;

/**
 * Succeeds if the running engine manages firewall rules. Those of an earlier engine stay until a reboot, but without
 * iptables the engine also turns masquerading off for its default bridge, which contradicts them. Needs root.
 */
export const managesFirewall = `{ ${readRules}
  case $(docker network inspect --format '{{index .Options "com.docker.network.bridge.enable_ip_masquerade"}}' bridge 2>/dev/null):$rules in
    false:*"! -o docker0 -j MASQUERADE"*) false ;;
    *"-j DOCKER-ISOLATION"*|*"-j DOCKER-FORWARD"*|*"table ip docker-bridges"*) true ;;
    *) false ;;
  esac; }`;

/**
 * Returns a script that prints `unisolated NETWORK` for each Docker network of the stack whose containers must not reach
 * each other, but can. Docker enforces `enable_icc=false` with a rule that sees bridged packets only through br_netfilter.
 */
export function unisolatedNetworks(stack: string, docker = "docker"): string {
  const format = `{{index .Options "com.docker.network.bridge.enable_icc"}} {{.Name}} {{printf "%.12s" .Id}}`;
  const addresses = "{{.State.Pid}} {{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}";
  // An earlier rule may accept the packets, so one container also connects to a closed port of another.
  return `reaches() { [ $# = 4 ] && nsenter -t "$1" -n timeout 0.3 bash -c 'exec 3<>"/dev/tcp/$0/9"' "$4" 2>&1 | grep -q refused; }
for id in $(${docker} network ls -q --filter ${quote(`label=${labelKey.stack}=${stack}`)} 2>/dev/null); do
  ${docker} network inspect --format '${format}' "$id" 2>/dev/null
done | while read -r icc name id; do
  [ "$icc" = false ] || continue
  ${readRules}
  grep -qsx 1 /proc/sys/net/bridge/bridge-nf-call-iptables "/sys/class/net/br-$id/bridge/nf_call_iptables" &&
    printf '%s\\n' "$rules" | grep -Eq -e "-i br-$id -o br-$id -j DROP" -e "iifname .br-$id. counter .*drop comment .ICC" &&
    ! reaches $(${docker} ps -q --filter "network=$name" | head -n 2 | xargs -r ${docker} inspect --format '${addresses}') ||
    echo "unisolated $name"
done`;
}
