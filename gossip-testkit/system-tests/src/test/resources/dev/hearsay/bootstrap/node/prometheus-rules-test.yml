# SPDX-License-Identifier: Apache-2.0
#
# promtool tests that check which alerts fire for the given series. The rules file is copied next to this file.
rule_files: [prometheus-rules.yml]
evaluation_interval: 1m
tests:
  - name: a healthy network triggers no alerts
    interval: 1m
    input_series:
      - {series: 'up{job="a", instance="n1"}', values: '1x60'}
      - {series: 'up{job="other", instance="x"}', values: '0x60'}
      - {series: 'gossip_comm_links{job="a", instance="n1"}', values: '2x60'}
      - {series: 'gossip_membership_members{job="a", instance="n1", state="alive"}', values: '2x60'}
      - {series: 'gossip_membership_members{job="a", instance="n1", state="dead"}', values: '0x60'}
      - {series: 'gossip_state_height{job="a", instance="n1", channel="c"}', values: '1+600x60'}
      - {series: 'gossip_state_height{job="a", instance="n2", channel="c"}', values: '1+600x60'}
      - {series: 'gossip_state_height{job="b", instance="n3", channel="c"}', values: '1x60'}
      - {series: 'gossip_rejections_total{job="a", instance="n1", reason="KNOWN_BLOCK"}', values: '0+9x60'}
      - {series: 'gossip_rejections_total{job="a", instance="n1", reason="BAD_BLOCK"}', values: '0x60'}
      - {series: 'gossip_drops_total{job="a", instance="n1", queue="BLOCK_LANE", reason="UNREACHABLE"}', values: '0+1x60'}
      - {series: 'gossip_blocks_skipped_total{job="a", instance="n1", channel="c"}', values: '0x60'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="n1", channel="c", cause="UNREACHABLE"}', values: '0x30 1x30'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="n1", channel="c", cause="LAGGING"}', values: '0x60'}
      - {series: 'gossip_certificate_remaining_seconds{job="a", instance="n1", type="enrollment"}', values: '864000-60x60'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1h}

  - name: a crypto failure is critical only if it refuses private data
    interval: 1m
    input_series:
      - {series: 'gossip_rejections_total{job="a", instance="refusing", reason="CRYPTO_ADAPTER_FAILED"}', values: '0x25 1x35'}
      - {series: 'gossip_private_data_crypto_failure_timestamp_seconds{job="a", instance="refusing", channel="c"}', values: '0x25 1800000000x35'}
      - {series: 'gossip_rejections_total{job="a", instance="other", reason="CRYPTO_ADAPTER_FAILED"}', values: '0x25 1x35'}
      - {series: 'gossip_private_data_crypto_failure_timestamp_seconds{job="a", instance="other", channel="c"}', values: '0x60'}
      - {series: 'gossip_private_data_crypto_failure_timestamp_seconds{job="a", instance="restarted", channel="c"}', values: '1800000000x25 0x35'}
    promql_expr_test:
      - expr: count by (alertname, instance, reason) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="HearsayPrivateDataRefused", instance="refusing", reason="CRYPTO_ADAPTER_FAILED"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1h}

  - name: with scrapes every 15s, brief faults are not critical, and lasting adapter outages are within five minutes
    interval: 15s
    input_series:
      - {series: 'gossip_signing_failures_total{job="a", instance="healed"}', values: '0x40 1+1x2 3x120'}
      - {series: 'gossip_rejections_total{job="a", instance="healed", reason="CRYPTO_ADAPTER_FAILED"}', values: '0x40 1+1x2 3x120'}
      - {series: 'gossip_membership_duplicate_identities_total{job="a", instance="healed"}', values: '0x40 1+1x12 13x120'}
      - {series: 'gossip_signing_failures_total{job="a", instance="down"}', values: '0x40 1+1x120'}
      - {series: 'gossip_rejections_total{job="a", instance="down", reason="CRYPTO_ADAPTER_FAILED"}', values: '0x40 1+1x120'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{instance="healed", alertstate="firing"}[1h])', eval_time: 40m}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="HearsayCannotSign", instance="down"}', value: 1}
          - {labels: '{alertname="HearsayCannotVerify", instance="down"}', value: 1}

  - name: with scrapes every 30s, brief faults are not critical, and lasting adapter outages are within five minutes
    interval: 30s
    input_series:
      - {series: 'gossip_signing_failures_total{job="a", instance="healed"}', values: '0x20 1+1x1 2x60'}
      - {series: 'gossip_rejections_total{job="a", instance="healed", reason="CRYPTO_ADAPTER_FAILED"}', values: '0x20 1+1x1 2x60'}
      - {series: 'gossip_membership_duplicate_identities_total{job="a", instance="healed"}', values: '0x20 1+1x6 7x60'}
      - {series: 'gossip_signing_failures_total{job="a", instance="down"}', values: '0x20 1+1x60'}
      - {series: 'gossip_rejections_total{job="a", instance="down", reason="CRYPTO_ADAPTER_FAILED"}', values: '0x20 1+1x60'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{instance="healed", alertstate="firing"}[1h])', eval_time: 40m}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="HearsayCannotSign", instance="down"}', value: 1}
          - {labels: '{alertname="HearsayCannotVerify", instance="down"}', value: 1}

  - name: with scrapes every 1m, brief faults are not critical, and lasting adapter outages are within five minutes
    interval: 1m
    input_series:
      - {series: 'gossip_signing_failures_total{job="a", instance="healed"}', values: '0x10 1+1x1 2x30'}
      - {series: 'gossip_rejections_total{job="a", instance="healed", reason="CRYPTO_ADAPTER_FAILED"}', values: '0x10 1+1x1 2x30'}
      - {series: 'gossip_membership_duplicate_identities_total{job="a", instance="healed"}', values: '0x10 1+1x3 4x30'}
      - {series: 'gossip_signing_failures_total{job="a", instance="down"}', values: '0x10 1+1x30'}
      - {series: 'gossip_rejections_total{job="a", instance="down", reason="CRYPTO_ADAPTER_FAILED"}', values: '0x10 1+1x30'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{instance="healed", alertstate="firing"}[1h])', eval_time: 40m}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="HearsayCannotSign", instance="down"}', value: 1}
          - {labels: '{alertname="HearsayCannotVerify", instance="down"}', value: 1}

  - name: with scrapes every 2m, lasting faults are critical
    interval: 2m
    input_series:
      - {series: 'gossip_signing_failures_total{job="a", instance="down"}', values: '0x5 1+1x20'}
      - {series: 'gossip_rejections_total{job="a", instance="down", reason="CRYPTO_ADAPTER_FAILED"}', values: '0x5 1+1x20'}
      - {series: 'gossip_membership_duplicate_identities_total{job="a", instance="down"}', values: '0x5 1+1x20'}
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing", severity="critical"})
        eval_time: 25m
        exp_samples: [{labels: '{}', value: 3}]

  - name: failures just before a node is removed are not critical
    interval: 15s
    input_series:
      - {series: 'gossip_signing_failures_total{job="a", instance="removed"}', values: '0x40 1 2 stale'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 30m}

  - name: faults of the network that have healed, and the only node of a network, are not critical
    interval: 1m
    input_series:
      - {series: 'gossip_membership_members{job="a", instance="only", state="alive"}', values: '0x60'}
      - {series: 'gossip_membership_seeds_unavailable_total{job="a", instance="only"}', values: '0x60'}
      - {series: 'up{job="a", instance="restarted"}', values: '1x10 0 1x49'}
      - {series: 'gossip_comm_links{job="a", instance="restarted"}', values: '2x10 _ 2x49'}
      - {series: 'gossip_membership_members{job="a", instance="restarted", state="alive"}', values: '2x10 0 0 2x48'}
      - {series: 'gossip_channel_stalled{job="a", instance="restarted", channel="c", cause="NO_ORDERER"}', values: '_x10 1x3 stale'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="leader", channel="c", cause="UNREACHABLE"}', values: '0x10 2+2x7 16x41'}
      - {series: 'gossip_orderer_connected{job="a", instance="leader", channel="c"}', values: '1x10 0x7 1x41'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="follower", channel="c", cause="UNREACHABLE"}', values: '0x10 2+2x7 16x41'}
      - {series: 'gossip_orderer_watching{job="a", instance="follower", channel="c"}', values: '1x10 0x7 1x41'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="misled", channel="c", cause="INVALID_BLOCK"}', values: '0x10 2+2x2 6x46'}
      - {series: 'gossip_state_height{job="a", instance="misled", channel="c"}', values: '5x13 6x46'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing", severity="critical"}[1h])', eval_time: 1h}

  - name: a node is alone if it has lost its peers, or has never reached its seed
    interval: 1m
    input_series:
      - {series: 'gossip_membership_members{job="a", instance="lost", state="alive"}', values: '2x11 0x48'}
      - {series: 'gossip_membership_members{job="a", instance="new", state="alive"}', values: '0x60'}
      - {series: 'gossip_membership_seeds_unavailable_total{job="a", instance="new"}', values: '1x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 15m, exp_samples: [{labels: '{}', value: 2}]}
      - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 1h, exp_samples: [{labels: '{}', value: 2}]}

  - name: the thresholds for a certificate depend on its lifetime, if the node reports one
    interval: 1m
    input_series:
      - {series: 'gossip_certificate_remaining_seconds{job="a", instance="day-fresh", type="enrollment"}', values: '21601'}
      - {series: 'gossip_certificate_lifetime_seconds{job="a", instance="day-fresh", type="enrollment"}', values: '86400'}
      - {series: 'gossip_certificate_remaining_seconds{job="a", instance="day-late", type="enrollment"}', values: '21599'}
      - {series: 'gossip_certificate_lifetime_seconds{job="a", instance="day-late", type="enrollment"}', values: '86400'}
      - {series: 'gossip_certificate_remaining_seconds{job="a", instance="day-ending", type="enrollment"}', values: '8639'}
      - {series: 'gossip_certificate_lifetime_seconds{job="a", instance="day-ending", type="enrollment"}', values: '86400'}
      - {series: 'gossip_certificate_remaining_seconds{job="a", instance="day-expired", type="enrollment"}', values: '-1'}
      - {series: 'gossip_certificate_lifetime_seconds{job="a", instance="day-expired", type="enrollment"}', values: '86400'}
      - {series: 'gossip_certificate_remaining_seconds{job="a", instance="year-fresh", type="enrollment"}', values: '604801'}
      - {series: 'gossip_certificate_lifetime_seconds{job="a", instance="year-fresh", type="enrollment"}', values: '31536000'}
      - {series: 'gossip_certificate_remaining_seconds{job="a", instance="year-late", type="enrollment"}', values: '86401'}
      - {series: 'gossip_certificate_lifetime_seconds{job="a", instance="year-late", type="enrollment"}', values: '31536000'}
      - {series: 'gossip_certificate_remaining_seconds{job="a", instance="year-ending", type="tls_ca"}', values: '86399'}
      - {series: 'gossip_certificate_lifetime_seconds{job="a", instance="year-ending", type="tls_ca"}', values: '31536000'}
      - {series: 'gossip_certificate_remaining_seconds{job="a", instance="old-fresh", type="enrollment"}', values: '604801'}
      - {series: 'gossip_certificate_remaining_seconds{job="a", instance="old-late", type="enrollment"}', values: '86401'}
      - {series: 'gossip_certificate_remaining_seconds{job="a", instance="old-ending", type="enrollment"}', values: '86399'}
    promql_expr_test:
      - expr: count by (instance, severity) (ALERTS{alertname="HearsayCertificateEnds", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - {labels: '{instance="day-late", severity="warning"}', value: 1}
          - {labels: '{instance="day-ending", severity="warning"}', value: 1}
          - {labels: '{instance="day-ending", severity="critical"}', value: 1}
          - {labels: '{instance="day-expired", severity="warning"}', value: 1}
          - {labels: '{instance="day-expired", severity="critical"}', value: 1}
          - {labels: '{instance="year-late", severity="warning"}', value: 1}
          - {labels: '{instance="year-ending", severity="warning"}', value: 1}
          - {labels: '{instance="year-ending", severity="critical"}', value: 1}
          - {labels: '{instance="old-late", severity="warning"}', value: 1}
          - {labels: '{instance="old-ending", severity="warning"}', value: 1}
          - {labels: '{instance="old-ending", severity="critical"}', value: 1}

  - name: a node stops responding, and its peers declare it dead
    interval: 1m
    input_series:
      - {series: 'up{job="a", instance="n1"}', values: '1x30 0x29'}
      - {series: 'gossip_comm_links{job="a", instance="n1"}', values: '2x30 stale'}
      - {series: 'gossip_membership_members{job="a", instance="n2", state="dead"}', values: '0x30 1x29'}
      - {series: 'gossip_membership_members{job="a", instance="n3", state="dead"}', values: '0x30 1x29'}
      - {series: 'gossip_membership_members{job="a", instance="n2", state="alive"}', values: '2x30 0x29'}
      - {series: 'gossip_membership_seeds_unavailable_total{job="a", instance="n2"}', values: '0x30 0+2x29'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 59m
        exp_samples:
          - {labels: '{alertname="HearsayNodeDown"}', value: 1}
          - {labels: '{alertname="HearsayNodeAlone"}', value: 1}
          - {labels: '{alertname="HearsayMemberDead"}', value: 1}
          - {labels: '{alertname="HearsaySeedUnavailable"}', value: 1}

  - name: a pod vanishes, another one restarts with a new address, and a third job loses its only pod
    interval: 1m
    input_series:
      - {series: 'up{job="a", instance="n1"}', values: '1x30 stale'}
      - {series: 'gossip_comm_links{job="a", instance="n1"}', values: '2x30 stale'}
      - {series: 'up{job="a", instance="n2"}', values: '1x30 stale _ 1x30'}
      - {series: 'gossip_comm_links{job="a", instance="n2"}', values: '2x30 stale _ 2x30'}
      - {series: 'up{job="b", instance="10.0.0.1:9443"}', values: '1x30 stale'}
      - {series: 'gossip_comm_links{job="b", instance="10.0.0.1:9443"}', values: '2x30 stale'}
      - {series: 'gossip_comm_links{job="b", instance="[fd00::1]:9443"}', values: '2x30 stale'}
      - {series: 'up{job="b", instance="10.0.0.2:9443"}', values: '_x31 1x30'}
      - {series: 'up{job="c", instance="10.0.0.3:9443"}', values: '1x30 stale'}
      - {series: 'gossip_comm_links{job="c", instance="10.0.0.3:9443"}', values: '2x30 stale'}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="HearsayNodeGone", instance="n1"}', value: 1}
          - {labels: '{alertname="HearsayNodeGone", instance="10.0.0.3:9443"}', value: 1}

  - name: two stalls last, and a third one clears by itself
    interval: 1m
    input_series:
      - {series: 'gossip_channel_stalled{job="a", instance="n1", channel="c", cause="CANNOT_STORE"}', values: '1x10'}
      - {series: 'gossip_channel_stalled{job="a", instance="n2", cause="JOIN_BLOCK_UNUSABLE"}', values: '1x10'}
      - {series: 'gossip_channel_stalled{job="a", instance="n3", channel="c", cause="NO_ORDERER"}', values: '_x6 1x3'}
    alert_rule_test:
      - alertname: HearsayChannelStalled
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: critical, job: a, instance: n1, channel: c, cause: CANNOT_STORE}
            exp_annotations:
              summary: "n1 makes no progress on c: CANNOT_STORE"
              runbook: docs/howto/operate.md#hearsaychannelstalled
          - exp_labels: {severity: critical, job: a, instance: n2, cause: JOIN_BLOCK_UNUSABLE}
            exp_annotations:
              summary: "n2 makes no progress on a channel: JOIN_BLOCK_UNUSABLE"
              runbook: docs/howto/operate.md#hearsaychannelstalled

  - name: one node switches orderers, and another cannot reach any
    interval: 1m
    input_series:
      - {series: 'gossip_orderer_failures_total{job="a", instance="n1", channel="c", cause="CONNECTION_LOST"}', values: '0x30 1x30'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="n2", channel="c", cause="UNREACHABLE"}', values: '0x30 1+4x30'}
    alert_rule_test:
      - alertname: HearsayNoOrderer
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical, job: a, instance: n2, channel: c}
            exp_annotations:
              summary: n2 is not receiving blocks from any orderer on channel c
              runbook: docs/howto/operate.md#hearsaynoorderer

  - name: all orderers accept connections and then lag
    interval: 1m
    input_series:
      # The node switches orderers every 20 seconds, and each new orderer counts as connected after four seconds.
      - {series: 'gossip_orderer_failures_total{job="a", instance="static", channel="c", cause="LAGGING"}', values: '0x10 3+3x14'}
      - {series: 'gossip_orderer_connected{job="a", instance="static", channel="c"}', values: '1x25'}
      - {series: 'gossip_orderer_last_block_seconds{job="a", instance="static", channel="c"}', values: '0+60x10 600x14'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="flapping", channel="c", cause="LAGGING"}', values: '0x10 3+3x14'}
      - {series: 'gossip_orderer_connected{job="a", instance="flapping", channel="c"}', values: '1x10 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1'}
      - {series: 'gossip_orderer_last_block_seconds{job="a", instance="flapping", channel="c"}', values: '0+60x10 600x14'}
      # Peers supply one block every two minutes.
      - {series: 'gossip_orderer_failures_total{job="a", instance="quiet", channel="c", cause="LAGGING"}', values: '0x10 1 1 2 2 3 3 4 4 5 5 6 6 7 7 8'}
      - {series: 'gossip_orderer_connected{job="a", instance="quiet", channel="c"}', values: '1x25'}
      - {series: 'gossip_orderer_last_block_seconds{job="a", instance="quiet", channel="c"}', values: '600x25'}
      # An elected leader steps down after two minutes, and is elected again a minute later.
      - {series: 'gossip_orderer_failures_total{job="a", instance="elected", channel="c", cause="LAGGING"}', values: '0x10 3 5 5 8 10 10 13 15 15 18 20 20 23 25 25'}
      - {series: 'gossip_orderer_connected{job="a", instance="elected", channel="c"}', values: '1x10 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0'}
      - {series: 'gossip_orderer_last_block_seconds{job="a", instance="elected", channel="c"}', values: '0+60x10 600x2 790x2 970x2 1150x2 1330x2'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="HearsayNoOrderer", alertstate="firing"}', eval_time: 20m}
      - expr: count by (instance) (count_over_time(ALERTS{alertname="HearsayNoOrderer", alertstate="firing"}[210s]) == 4)
        eval_time: 25m
        exp_samples:
          - {labels: '{instance="static"}', value: 1}
          - {labels: '{instance="flapping"}', value: 1}
          - {labels: '{instance="quiet"}', value: 1}
          - {labels: '{instance="elected"}', value: 1}

  - name: lagging is not critical if another orderer is healthy, or if the orderers recover
    interval: 1m
    input_series:
      - {series: 'gossip_orderer_failures_total{job="a", instance="switched", channel="c", cause="LAGGING"}', values: '0x10 1x29'}
      - {series: 'gossip_orderer_connected{job="a", instance="switched", channel="c"}', values: '1x40'}
      - {series: 'gossip_orderer_last_block_seconds{job="a", instance="switched", channel="c"}', values: '0+60x40'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="idle", channel="c", cause="LAGGING"}', values: '0x10 1x29'}
      - {series: 'gossip_orderer_connected{job="a", instance="idle", channel="c"}', values: '1x40'}
      - {series: 'gossip_orderer_last_block_seconds{job="a", instance="idle", channel="c"}', values: '600x40'}
      # A load balancer keeps sending the node back to the lagging orderer.
      - {series: 'gossip_orderer_failures_total{job="a", instance="balanced", channel="c", cause="LAGGING"}', values: '0x10 1+1x29'}
      - {series: 'gossip_orderer_connected{job="a", instance="balanced", channel="c"}', values: '1x40'}
      - {series: 'gossip_orderer_last_block_seconds{job="a", instance="balanced", channel="c"}', values: '0+60x40'}
      # All orderers lag for seven minutes, and the channel is idle afterward.
      - {series: 'gossip_orderer_failures_total{job="a", instance="healed", channel="c", cause="LAGGING"}', values: '0x10 3+3x6 21x22'}
      - {series: 'gossip_orderer_connected{job="a", instance="healed", channel="c"}', values: '1x40'}
      - {series: 'gossip_orderer_last_block_seconds{job="a", instance="healed", channel="c"}', values: '300x40'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing", severity="critical"}[1h])', eval_time: 40m}

  - name: one channel loses its leader, and the others are idle or have other sources
    interval: 1m
    input_series:
      - {series: 'gossip_orderer_connected{job="a", instance="n1", channel="lost"}', values: '1x10'}
      - {series: 'gossip_state_height{job="a", instance="n2", channel="lost"}', values: '5x30'}
      - {series: 'gossip_orderer_connected{job="b", instance="n3", channel="idle"}', values: '1x30'}
      - {series: 'gossip_state_height{job="a", instance="n2", channel="idle"}', values: '5x30'}
      - {series: 'gossip_orderer_connected{job="a", instance="n2", channel="fabric"}', values: '1x10 0x20'}
      - {series: 'gossip_state_height{job="a", instance="n2", channel="fabric"}', values: '5+1x30'}
      - {series: 'gossip_state_height{job="a", instance="n2", channel="published"}', values: '5x30'}
      - {series: 'gossip_orderer_watching{job="a", instance="n2", channel="lost"}', values: '0x30'}
      - {series: 'gossip_orderer_connected{job="a", instance="n2", channel="idle-fabric"}', values: '1x10 0x20'}
      - {series: 'gossip_orderer_watching{job="a", instance="n2", channel="idle-fabric"}', values: '0x10 1x20'}
      - {series: 'gossip_state_height{job="a", instance="n2", channel="idle-fabric"}', values: '5x30'}
    alert_rule_test:
      - alertname: HearsayNoLeader
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, channel: lost}
            exp_annotations:
              summary: No node is fetching the blocks of channel lost from an orderer
              runbook: docs/howto/operate.md#hearsaynoleader

  - name: one node rejects a single block from an orderer, and another rejects every block
    interval: 1m
    input_series:
      - {series: 'gossip_orderer_failures_total{job="a", instance="n1", channel="c", cause="INVALID_BLOCK"}', values: '0x30 1x30'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="n2", channel="c", cause="INVALID_BLOCK"}', values: '0x30 1+4x30'}
    alert_rule_test:
      - alertname: HearsayOrderedBlocksRejected
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical, job: a, instance: n2, channel: c}
            exp_annotations:
              summary: n2 is rejecting blocks from the orderers on channel c
              runbook: docs/howto/operate.md#hearsayorderedblocksrejected
      - alertname: HearsayNoOrderer
        eval_time: 1h

  - name: a ledger falls behind and then skips blocks
    interval: 1m
    input_series:
      - {series: 'gossip_state_height{job="a", instance="n1", channel="c"}', values: '1+10x60'}
      - {series: 'gossip_state_height{job="a", instance="n2", channel="c"}', values: '1+10x30 301x30'}
      - {series: 'gossip_blocks_skipped_total{job="a", instance="n2", channel="c"}', values: '0x50 4x10'}
      - {series: 'gossip_rejections_total{job="a", instance="n2", reason="WRONG_PREVIOUS_HASH"}', values: '0x30 0+1x30'}
    alert_rule_test:
      - alertname: HearsayLedgerBehind
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: a, instance: n2, channel: c}
            exp_annotations:
              summary: n2 is lagging behind on channel c, at height 301
              runbook: docs/howto/operate.md#hearsayledgerbehind
      - alertname: HearsayBlocksSkipped
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical, job: a, instance: n2, channel: c}
            exp_annotations:
              summary: n2 has skipped blocks on channel c
              runbook: docs/howto/operate.md#hearsayblocksskipped
      - alertname: HearsayBlocksRejected
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: a, instance: n2, reason: WRONG_PREVIOUS_HASH}
            exp_annotations:
              summary: "n2 is rejecting blocks: WRONG_PREVIOUS_HASH"
              runbook: docs/howto/operate.md#hearsayblocksrejected

  - name: in Kubernetes each organization has its own Service, and one organization falls behind
    interval: 1m
    input_series:
      - {series: 'gossip_state_height{namespace="x", job="org1", instance="n1", channel="c"}', values: '1+10x60'}
      - {series: 'gossip_state_height{namespace="x", job="org2", instance="n2", channel="c"}', values: '1+10x30 301x30'}
      - {series: 'gossip_state_height{namespace="x", job="org2", instance="n3", channel="c"}', values: '1+10x30 301x30'}
      - {series: 'gossip_state_height{namespace="y", job="org3", instance="n4", channel="c"}', values: '1x60'}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="HearsayLedgerBehind", instance="n2"}', value: 1}
          - {labels: '{alertname="HearsayLedgerBehind", instance="n3"}', value: 1}

  - name: an orderer withholds blocks
    interval: 1m
    input_series:
      - {series: 'gossip_orderer_failures_total{job="a", instance="n1", channel="c", cause="LAGGING"}', values: '0x30 1x30'}
    alert_rule_test:
      - alertname: HearsayBlocksWithheld
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: a, instance: n1, channel: c, cause: LAGGING}
            exp_annotations:
              summary: An orderer did not send n1 blocks that others already have on channel c
              runbook: docs/howto/operate.md#hearsayblockswithheld

  - name: new nodes have skipped and missed blocks before their first scrape
    interval: 1m
    input_series:
      - {series: 'gossip_blocks_skipped_total{job="a", instance="new", channel="c"}', values: '_x10 1x200'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="new", channel="c", cause="LAGGING"}', values: '_x10 1x200'}
      - {series: 'gossip_start_time_seconds{job="a", instance="new"}', values: '_x10 590x200'}
      # A different version that does not report its start time.
      - {series: 'gossip_blocks_skipped_total{job="a", instance="old", channel="c"}', values: '_x10 1x200'}
      # A node that was down for two hours.
      - {series: 'gossip_blocks_skipped_total{job="a", instance="back", channel="c"}', values: '0x10 _x120 1x100'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: &skipped
          - {labels: '{alertname="HearsayBlocksSkipped", instance="new"}', value: 1}
          - {labels: '{alertname="HearsayBlocksSkipped", instance="old"}', value: 1}
          - {labels: '{alertname="HearsayBlocksWithheld", instance="new"}', value: 1}
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 69m, exp_samples: *skipped}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 80m}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 135m
        exp_samples:
          - {labels: '{alertname="HearsayBlocksSkipped", instance="back"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 210m}

  - name: Prometheus was down for two hours and lost one node's data
    interval: 1m
    input_series:
      - {series: 'gossip_blocks_skipped_total{job="a", instance="kept", channel="c"}', values: '1x100 _x120 1x100'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="kept", channel="c", cause="LAGGING"}', values: '1x100 _x120 1x100'}
      - {series: 'gossip_blocks_skipped_total{job="a", instance="lost", channel="c"}', values: '_x220 1x100'}
      - {series: 'gossip_start_time_seconds{job="a", instance="lost"}', values: '_x220 0x100'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing", instance="lost"}', eval_time: 222m}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 222m}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 250m}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 300m}

  - name: certificate, key, queue, and disk problems trigger their alerts
    interval: 1m
    input_series:
      - {series: 'gossip_certificate_remaining_seconds{job="a", instance="n1", type="server_tls"}', values: '86370-60x60'}
      - {series: 'gossip_certificate_remaining_seconds{job="a", instance="n1", type="enrollment"}', values: '500000-60x60'}
      - {series: 'gossip_rejections_total{job="a", instance="n1", reason="TLS_HANDSHAKE_FAILED"}', values: '0+1x60'}
      - {series: 'gossip_rejections_total{job="a", instance="n1", reason="STORE_FAILED"}', values: '0+1x60'}
      - {series: 'gossip_membership_duplicate_identities_total{job="a", instance="n1"}', values: '0+1x60'}
      - {series: 'gossip_signing_failures_total{job="a", instance="n1"}', values: '0+1x60'}
      - {series: 'gossip_drops_total{job="a", instance="n1", queue="BLOCK_LANE", reason="LANE_FULL"}', values: '0+1x60'}
    promql_expr_test:
      - expr: count by (alertname, severity) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="HearsayCertificateEnds", severity="critical"}', value: 1}
          - {labels: '{alertname="HearsayCertificateEnds", severity="warning"}', value: 2}
          - {labels: '{alertname="HearsayPeersRefused", severity="warning"}', value: 1}
          - {labels: '{alertname="HearsayPrivateDataRefused", severity="critical"}', value: 1}
          - {labels: '{alertname="HearsayIdentityUsedTwice", severity="critical"}', value: 1}
          - {labels: '{alertname="HearsayCannotSign", severity="critical"}', value: 1}
          - {labels: '{alertname="HearsayMessagesDropped", severity="warning"}', value: 1}

  - name: 24 crashes in half an hour are a crash loop, even if 19 of 20 scrapes fail, but planned restarts are not
    interval: 15s
    input_series:
      - series: 'gossip_start_time_seconds{job="a", instance="crashing"}'
        values: >-
          0x4 75x4 150x4 225x4 300x4 375x4 450x4 525x4 600x4 675x4 750x4 825x4
          900x4 975x4 1050x4 1125x4 1200x4 1275x4 1350x4 1425x4 1500x4 1575x4 1650x4 1725x4
      - series: 'gossip_start_time_seconds{job="a", instance="rarely-scraped"}'
        values: '0 stale _x18 300 stale _x18 600 stale _x18 900 stale _x18 1200 stale _x18 1500 stale _x18'
      - {series: 'gossip_start_time_seconds{job="a", instance="restarted"}', values: '0x40 stale _x3 660x200'}
      - {series: 'gossip_start_time_seconds{job="a", instance="upgraded-reverted-upgraded"}', values: '0x20 stale 320x20 stale 650x20 stale 980x200'}
      - {series: 'gossip_start_time_seconds{job="a", instance="renewed"}', values: '0x240'}
    promql_expr_test:
      - expr: count by (alertname, instance) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="HearsayCrashLoop", instance="crashing"}', value: 1}
          - {labels: '{alertname="HearsayCrashLoop", instance="rarely-scraped"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1h}

  - name: failed reads fire an alert only while they recur
    interval: 15s
    input_series:
      - {series: 'gossip_state_unreadable_blocks_total{job="a", instance="damaged", channel="c"}', values: '0x20 1+1x59 60x40'}
      - {series: 'gossip_state_unreadable_blocks_total{job="a", instance="one-timeout", channel="c"}', values: '0x20 1x100'}
      - {series: 'gossip_state_unreadable_blocks_total{job="a", instance="backfilled", channel="c"}', values: '0x20 1x8 2x8 3x8 4x8 5x8 6x60'}
      - {series: 'gossip_state_unreadable_blocks_total{job="a", instance="brief-outage", channel="c"}', values: '0x20 5+5x3 20x100'}
      - {series: 'gossip_state_unreadable_blocks_total{job="a", instance="rare-timeouts", channel="c"}', values: '0x20 1x20 2x20 3x20 4x40'}
    promql_expr_test:
      - expr: count by (alertname, instance, channel, severity) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="HearsayUnreadableBlocks", instance="damaged", channel="c", severity="warning"}', value: 1}
          - {labels: '{alertname="HearsayUnreadableBlocks", instance="backfilled", channel="c", severity="warning"}', value: 1}
      - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 16m, exp_samples: [{labels: '{}', value: 2}]}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 24m}

  - name: with scrapes every 2m, failed reads fire an alert only if they recur
    interval: 2m
    input_series:
      - {series: 'gossip_state_unreadable_blocks_total{job="a", instance="damaged", channel="c"}', values: '0x2 10+10x15'}
      - {series: 'gossip_state_unreadable_blocks_total{job="a", instance="one-timeout", channel="c"}', values: '0x2 1x15'}
    promql_expr_test:
      - expr: count by (alertname, instance) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="HearsayUnreadableBlocks", instance="damaged"}', value: 1}
