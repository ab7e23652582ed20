# SPDX-License-Identifier: Apache-2.0
# The BFT ordering section of configtx.yaml. The orderers replace a failed leader within seconds.
      OrdererType: BFT
      ConsenterMapping: ${CONSENTERS}
      SmartBFT:
        RequestBatchMaxCount: 1
        RequestBatchMaxBytes: 10485760
        RequestBatchMaxInterval: 50ms
        IncomingMessageBufferSize: 200
        RequestPoolSize: 400
        RequestForwardTimeout: 200ms
        RequestComplainTimeout: 3s
        RequestAutoRemoveTimeout: 3m
        ViewChangeResendInterval: 1s
        ViewChangeTimeout: 3s
        LeaderHeartbeatTimeout: 5s
        LeaderHeartbeatCount: 5
        CollectTimeout: 1s
        SyncOnStart: false
        SpeedUpViewChange: false
