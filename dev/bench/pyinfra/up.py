"""
Deploys the same network as ../shell/up.sh, with the same recipe, steps and gates, but idempotently. pyinfra gathers
facts from every server first, and then runs the operations in order, each on all its hosts in parallel.
"""

from pyinfra import host
from pyinfra.facts.server import Command
from pyinfra.operations import server
from recipe import ADDRESSES, RECIPE, ROLES, SCRIPT, admin_archive, archive, containers

RUNNING = """docker ps --filter label=bench.recipe --format '{{.Names}} {{.Label "bench.recipe"}}'"""
STATE = (
    "docker ps -q --filter label=consortium.role=peer | xargs -rI@ docker exec @ sh -c "
    "'[ ! -f /tmp/admin/admin.sh ] || sh /tmp/admin/admin.sh state'"
)


def step(when, name, words, stdin=None):
    """Adds a conditional operation. pyinfra preserves the order only if every host has every operation."""
    server.shell(name=name, commands=[f"bash /dev/shm/bench.sh {words}"], _stdin=stdin, _if=lambda: when)


def missing(role):
    """Returns the role's containers that are not running with the recipe's checksum."""
    return [name for name, checksum in containers(host.name, role).items() if f"{name} {checksum}" not in running]


def make(role):
    server.shell(
        name=f"create {role}",
        commands=[f"base64 -d | bash /dev/shm/bench.sh replace {' '.join(wanted[role])}"],
        _stdin=archive(RECIPE / host.name / role) if wanted[role] else None,
        _if=lambda: bool(wanted[role]),
    )


address = ADDRESSES[host.name]
is_peer = "peer" in host.groups
running = (host.get_fact(Command, RUNNING) or "").splitlines()
# The completed stages of the peer and its organisation: joined, installed, approved, committed, initialised.
state = (host.get_fact(Command, STATE) or "").splitlines() if is_peer else []
wanted = {role: missing(role) for role in ROLES}
unfinished = is_peer and len(state) < 5


def lacks(*names, what):
    """Checks whether this host is one of these peers (any peer by default) and has not completed the stage."""
    return is_peer and (not names or host.name in names) and what not in state


server.shell(
    name="upload the script",
    commands=["cat > /dev/shm/bench.sh"],
    _stdin=SCRIPT,
    _if=lambda: any(wanted.values()) or unfinished,
)

make("zookeeper")
step(wanted["zookeeper"], "wait for ZooKeeper", f"wait_until zookeeper_serves {address}")
make("kafka")
step(wanted["kafka"], "wait for the broker to register", "wait_until broker_is_registered")
brokers = " ".join(ADDRESSES[name] for name in ADDRESSES if containers(name, "kafka"))
step(wanted["orderer"], "wait until all brokers are reachable", f"brokers_answer {brokers}")
make("orderer")
step(wanted["orderer"], "wait for the orderer", f"wait_until orderer_serves {address}")
make("peer")
make("chaincode")
step(wanted["peer"] or wanted["chaincode"], "wait for the peer", f"wait_until peer_serves {address}")

server.shell(
    name="copy the admin files",
    commands=["base64 -d | bash /dev/shm/bench.sh receive_admin"],
    _stdin=admin_archive() if unfinished else None,
    _if=lambda: unfinished,
)
step(lacks("p1", what="joined"), "create the channel", "admin create")
step(lacks(what="joined"), "join the channel", "admin join")
# Two operations: one organisation after the other.
step(lacks("p1", what="joined"), "anchors of Org1", "admin anchors")
step(lacks("p2", what="joined"), "anchors of Org5", "admin anchors")
step(lacks(what="installed"), "install the chaincode", "admin install")
step(lacks("p1", "p2", what="approved"), "approve the definition", "admin approve")
step(lacks("p1", what="committed"), "commit the definition", "admin commit")
step(lacks("p1", what="initialised"), "initialise the chaincode", "admin init")
step(lacks(what="initialised"), "query the peer", "admin query")
