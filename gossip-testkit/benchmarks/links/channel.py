# SPDX-License-Identifier: Apache-2.0
"""The keys, genesis block, and configuration files of a channel with one orderer."""
import json

from network import address
from processes import run

NAME = "wan"
ORDERER_PORT = 7050
PEER_PORT = 7051
ORDERER_ADMIN = "127.0.0.1:7053"
OPERATIONS = "127.0.0.1:9443"
ROLES = ("Readers", "Writers", "Admins")


def msp_id(org):
    return f"Org{org or ''}MSP"


def write_yaml(file, content):
    file.parent.mkdir(exist_ok=True)
    file.write_text(json.dumps(content, default=str, indent=1))  # JSON is valid YAML.
    return file


def _policies(**more):
    rules = {**{role: role for role in ROLES}, **more}
    return {name: {"Type": "ImplicitMeta", "Rule": f"ANY {rule}"} for name, rule in rules.items()}


def _organization(name, directory, **more):
    rule = {"Type": "Signature", "Rule": f"OR('{name}.member')"}
    return {"Name": name, "ID": name, "MSPDir": directory / "msp", "Policies": dict.fromkeys(ROLES, rule), **more}


class Channel:
    """Trials share a channel, so that they can replay the same signed transactions.

    The nodes are dealt out to the organizations in turn, and the clients belong to the first organization.
    """

    def __init__(self, fabric, home, nodes, orgs, clients, orderer_host):
        self.fabric, self.home, self.orderer_address = fabric, home, address(orderer_host)
        self.orgs = [home / f"keys/peerOrganizations/org{org or ''}" for org in range(orgs)]
        self.peers = [self._org(node) / f"peers/peer{node // orgs}.{self._org(node).name}" for node in range(nodes)]
        self.clients = [self.orgs[0] / f"users/User{client + 1}@org" for client in range(clients)]
        self.orderer_org = home / "keys/ordererOrganizations/ord"
        self.orderer = self.orderer_org / "orderers/orderer.ord"
        self.genesis = home / "genesis.block"

    def _org(self, node):
        return self.orgs[node % len(self.orgs)]

    def admin(self, node):
        return self._org(node) / f"users/Admin@{self._org(node).name}/msp"

    def generate_keys(self):
        self.home.mkdir()
        hosts = ["127.0.0.1", *map(address, range(len(self.peers)))]
        plan = write_yaml(self.home / "keys.yaml", {
            "OrdererOrgs": [{"Name": "Ord", "Domain": "ord", "EnableNodeOUs": True,
                             "Specs": [{"Hostname": "orderer", "SANS": ["127.0.0.1", self.orderer_address]}]}],
            "PeerOrgs": [{"Name": org.name, "Domain": org.name, "EnableNodeOUs": True,
                          "Users": {"Count": len(self.clients)},
                          "Template": {"Count": len(self.peers), "SANS": hosts}} for org in self.orgs]})
        run(self.fabric / "cryptogen", "generate", "--config", plan, "--output", self.home / "keys")

    def generate_genesis(self, transactions_per_block):
        certificate = self.orderer / "tls/server.crt"
        write_yaml(self.home / "configtx.yaml", {"Profiles": {"Links": {
            "Policies": _policies(), "Capabilities": {"V2_0": True},
            "Application": {"Policies": _policies(), "Capabilities": {"V2_5": True},
                            "Organizations": [self._peer_organization(org) for org in range(len(self.orgs))]},
            "Orderer": {
                "Policies": _policies(BlockValidation="Writers"), "Capabilities": {"V2_0": True},
                "Organizations": [_organization("OrdMSP", self.orderer_org,
                                                OrdererEndpoints=[f"{self.orderer_address}:{ORDERER_PORT}"])],
                "OrdererType": "etcdraft", "BatchTimeout": "30s",
                "BatchSize": {"MaxMessageCount": transactions_per_block,
                              "AbsoluteMaxBytes": "99 MB", "PreferredMaxBytes": "99 MB"},
                "EtcdRaft": {
                    "Consenters": [{"Host": "127.0.0.1", "Port": ORDERER_PORT,
                                    "ClientTLSCert": certificate, "ServerTLSCert": certificate}],
                    "Options": {"TickInterval": "100ms", "ElectionTick": 10, "HeartbeatTick": 1,
                                "MaxInflightBlocks": 50, "SnapshotIntervalSize": "1024 MB"}}}}}})
        run(self.fabric / "configtxgen", "-configPath", self.home, "-profile", "Links",
            "-channelID", NAME, "-outputBlock", self.genesis)

    def _peer_organization(self, org):
        anchors = [{"Host": address(org), "Port": PEER_PORT}] if len(self.orgs) > 1 else []
        return _organization(msp_id(org), self.orgs[org], AnchorPeers=anchors)

    def orderer_yaml(self, directory):
        tls = self.orderer / "tls"
        server = {"Enabled": True, "PrivateKey": tls / "server.key", "Certificate": tls / "server.crt",
                  "RootCAs": [tls / "ca.crt"]}
        return {
            "General": {"ListenAddress": "0.0.0.0", "ListenPort": ORDERER_PORT, "BootstrapMethod": "none",
                        "LocalMSPID": "OrdMSP", "LocalMSPDir": self.orderer / "msp", "TLS": server,
                        "Cluster": {"ClientCertificate": tls / "server.crt", "ClientPrivateKey": tls / "server.key"}},
            "FileLedger": {"Location": directory / "ledger"},
            "Consensus": {"WALDir": directory / "wal", "SnapDir": directory / "snap"},
            "Operations": {"ListenAddress": "127.0.0.1:8443"}, "Metrics": {"Provider": "disabled"},
            "ChannelParticipation": {"Enabled": True, "MaxRequestBodySize": "4 MB"},
            "Admin": {"ListenAddress": ORDERER_ADMIN,
                      "TLS": {**server, "ClientAuthRequired": True, "ClientRootCAs": [tls / "ca.crt"]}}}

    def core_yaml(self, node, directory, contender, elects):
        keys, endpoint = self.peers[node], f"{address(node)}:{PEER_PORT}"
        org = node % len(self.orgs)
        peer = {
            "id": directory.name, "localMspId": msp_id(org), "mspConfigPath": keys / "msp", "address": endpoint,
            "listenAddress": f"0.0.0.0:{PEER_PORT}", "fileSystemPath": directory / "data",
            "gossip": {"endpoint": endpoint, "externalEndpoint": endpoint,
                       "bootstrap": f"{address(org + len(self.orgs) if node == org else org)}:{PEER_PORT}",
                       "orgLeader": not elects and (contender.direct or node == org), "useLeaderElection": elects},
            "deliveryclient": {"blockGossipEnabled": contender.gossips(node)},
            "tls": {"enabled": True, "cert": {"file": keys / "tls/server.crt"},
                    "key": {"file": keys / "tls/server.key"}, "rootcert": {"file": keys / "tls/ca.crt"}}}
        core = {"peer": peer, "operations": {"listenAddress": OPERATIONS}, "metrics": {"provider": "prometheus"}}
        if contender.is_fabric(node):
            # These are the values of Fabric's sample configuration, but block gossip needs state transfer to fill gaps.
            peer["gossip"].update(sendBuffSize=200, maxBlockCountToStore=10, state={"enabled": not contender.direct})
            peer.update(BCCSP={"Default": "SW", "SW": {"Hash": "SHA2", "Security": 256}}, localMspType="bccsp",
                        handlers={"endorsers": {"escc": {"name": "DefaultEndorsement"}},
                                  "validators": {"vscc": {"name": "DefaultValidation"}}})
            core.update(chaincode={"externalBuilders": [{"name": "none", "path": directory}],
                                   "system": {"_lifecycle": "enable", "cscc": "enable", "qscc": "enable"}},
                        ledger={"snapshots": {"rootDir": directory / "snapshots"}})
        elif contender.settings:
            core["hearsay"] = contender.settings
        return core
