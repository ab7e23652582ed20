# SPDX-License-Identifier: Apache-2.0
"""The keys, genesis block, and configuration files of a channel with one orderer and one peer organization."""
import json

from network import address
from processes import run

NAME = "wan"
MSP_ID = "OrgMSP"
ORDERER_PORT = 7050
ORDERER_ADMIN = "127.0.0.1:7053"
OPERATIONS = "127.0.0.1:9443"
ROLES = ("Readers", "Writers", "Admins")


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
    """All trials share one channel, so that they can replay the same signed transactions."""

    def __init__(self, fabric, home, nodes, clients, orderer_host):
        self.fabric, self.home, self.orderer_address = fabric, home, address(orderer_host)
        self.org = home / "keys/peerOrganizations/org"
        self.peers = [self.org / f"peers/peer{node}.org" for node in range(nodes)]
        self.clients = [self.org / f"users/User{client + 1}@org" for client in range(clients)]
        self.admin = self.org / "users/Admin@org"
        self.orderer_org = home / "keys/ordererOrganizations/ord"
        self.orderer = self.orderer_org / "orderers/orderer.ord"
        self.genesis = home / "genesis.block"

    def generate_keys(self):
        hosts = ["127.0.0.1", *map(address, range(len(self.peers)))]
        plan = write_yaml(self.home / "keys.yaml", {
            "OrdererOrgs": [{"Name": "Ord", "Domain": "ord", "EnableNodeOUs": True,
                             "Specs": [{"Hostname": "orderer", "SANS": ["127.0.0.1", self.orderer_address]}]}],
            "PeerOrgs": [{"Name": "Org", "Domain": "org", "EnableNodeOUs": True, "Users": {"Count": len(self.clients)},
                          "Template": {"Count": len(self.peers), "SANS": hosts}}]})
        run(self.fabric / "cryptogen", "generate", "--config", plan, "--output", self.home / "keys")

    def generate_genesis(self, transactions_per_block):
        certificate = self.orderer / "tls/server.crt"
        write_yaml(self.home / "configtx.yaml", {"Profiles": {"Links": {
            "Policies": _policies(), "Capabilities": {"V2_0": True},
            "Application": {"Policies": _policies(), "Capabilities": {"V2_5": True},
                            "Organizations": [_organization(MSP_ID, self.org)]},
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
        keys, endpoint = self.peers[node], f"{address(node)}:7051"
        peer = {
            "id": directory.name, "localMspId": MSP_ID, "mspConfigPath": keys / "msp", "address": endpoint,
            "listenAddress": "0.0.0.0:7051", "fileSystemPath": directory / "data",
            "gossip": {"endpoint": endpoint, "externalEndpoint": endpoint,
                       "bootstrap": f"{address(1 if node == 0 else 0)}:7051",
                       "orgLeader": not elects and (contender.direct or node == 0), "useLeaderElection": elects},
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
