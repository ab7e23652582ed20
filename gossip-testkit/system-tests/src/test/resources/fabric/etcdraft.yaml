# SPDX-License-Identifier: Apache-2.0
# The Raft ordering section of configtx.yaml.
      OrdererType: etcdraft
      EtcdRaft:
        Consenters: ${CONSENTERS}
        Options:
          TickInterval: 200ms
          ElectionTick: 10
          HeartbeatTick: 1
          MaxInflightBlocks: 50
          SnapshotIntervalSize: 64 MB
