# SPDX-License-Identifier: Apache-2.0
#
# Prometheus alerting rules for Hearsay. Each "runbook" annotation points to the section of the documentation that
# explains how to respond.
#
# A critical alert means that a person must act now, so none fires for a healthy node, or for a brief fault that has
# healed without a loss. These alerts use a short window. For servers that scrape too rarely for that window, they also
# compare the last two samples of a series that still exists.
#
# increase() misses events that a new node counted before its first scrape, and events that occurred while Prometheus
# was down. Most faults recur, so they are detected anyway. For faults that may be counted only once, the alert also
# compares the counter with its value an hour earlier. If Prometheus has no earlier value, the alert assumes that a new
# node started at 0, and that the data for an older node has been lost.
groups:
  - name: hearsay
    rules:
      - alert: HearsayNodeDown
        # Considers only targets that have reported Hearsay metrics within the last week.
        expr: up == 0 and on (job, instance) present_over_time(gossip_comm_links[7d:5m])
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is not responding"
          runbook: docs/howto/operate.md#hearsaynodedown

      - alert: HearsayNodeGone
        # A pod without an address is not a target, so it has no "up" series. A pod's IP address changes with every
        # restart, so a target that is named by its IP address is reported only if its whole job has vanished.
        expr: >-
          max by (job, instance) (present_over_time(gossip_comm_links{instance!~"[0-9.]+:[0-9]+|.+]:[0-9]+"}[1d:5m]))
          unless on (job, instance) up
          or max by (job, instance) (present_over_time(gossip_comm_links[1d:5m])) unless on (job) up
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has vanished from the targets of {{ $labels.job }}"
          runbook: docs/howto/operate.md#hearsaynodegone

      - alert: HearsayCrashLoop
        # Every start resets the "for" of the other alerts. One successful scrape is enough to count a start, and a node
        # that is hardly ever scraped fires HearsayNodeDown. Renewing a certificate does not change the start time.
        expr: changes(gossip_start_time_seconds[30m]) > 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has restarted at least {{ $value }} times in 30 minutes"
          runbook: docs/howto/operate.md#hearsaycrashloop

      - alert: HearsayChannelStalled
        expr: gossip_channel_stalled == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} makes no progress on {{ or $labels.channel `a channel` }}: {{ $labels.cause }}"
          runbook: docs/howto/operate.md#hearsaychannelstalled

      - alert: HearsayNodeAlone
        # The only node of a network is healthy, so this considers only nodes that have had a peer or have missed a seed.
        expr: >-
          gossip_membership_members{state="alive"} == 0 and on (job, instance) (
          max_over_time(gossip_membership_members[7d:5m]) > 0 or max_over_time(gossip_membership_members[10m]) > 0
          or gossip_membership_seeds_unavailable_total > 0)
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no live peers"
          runbook: docs/howto/operate.md#hearsaynodealone

      - alert: HearsayMemberDead
        expr: max by (job) (gossip_membership_members{state="dead"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A node in {{ $labels.job }} has declared {{ $value }} member(s) dead"
          runbook: docs/howto/operate.md#hearsaymemberdead

      - alert: HearsaySeedUnavailable
        expr: increase(gossip_membership_seeds_unavailable_total[10m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reach a bootstrap or anchor peer"
          runbook: docs/howto/operate.md#hearsayseedunavailable

      - alert: HearsayPeersRefused
        expr: >-
          sum by (job, instance, reason) (increase(gossip_rejections_total{reason=~"TLS_HANDSHAKE_FAILED|NO_TLS_CERTIFICATE|TLS_BINDING_MISMATCH|HANDSHAKE_EXPECTED|HANDSHAKE_TIMEOUT|INVALID_IDENTITY|REVOKED_IDENTITY|EXPIRED_IDENTITY|WRONG_ORGANIZATION|UNEXPECTED_PEER"}[10m]))
          > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is rejecting peers: {{ $labels.reason }}"
          runbook: docs/howto/operate.md#hearsaypeersrefused

      - alert: HearsayIdentityUsedTwice
        expr: >-
          increase(gossip_membership_duplicate_identities_total[2m]) > 0
          or irate(gossip_membership_duplicate_identities_total[10m]) > 0 and gossip_membership_duplicate_identities_total
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "Another node is using the identity of {{ $labels.instance }}"
          runbook: docs/howto/operate.md#hearsayidentityusedtwice

      - alert: HearsayCannotSign
        expr: >-
          increase(gossip_signing_failures_total[90s]) > 0
          or irate(gossip_signing_failures_total[10m]) > 0 and gossip_signing_failures_total
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot sign its messages"
          runbook: docs/howto/operate.md#hearsaycannotsign

      - alert: HearsayCannotVerify
        expr: >-
          increase(gossip_rejections_total{reason="CRYPTO_ADAPTER_FAILED"}[90s]) > 0
          or irate(gossip_rejections_total{reason="CRYPTO_ADAPTER_FAILED"}[10m]) > 0 and gossip_rejections_total
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "The crypto adapter of {{ $labels.instance }} keeps failing to verify what peers send"
          runbook: docs/howto/operate.md#hearsaycannotverify

      - alert: HearsayCertificateEnds
        # cert-manager renews a certificate when a third of its lifetime remains.
        expr: >-
          gossip_certificate_remaining_seconds < 7 * 86400
          unless gossip_certificate_remaining_seconds >= gossip_certificate_lifetime_seconds / 4
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.type }} certificate of {{ $labels.instance }} expires in {{ humanizeDuration $value }}"
          runbook: docs/howto/operate.md#hearsaycertificateends

      - alert: HearsayCertificateEnds
        expr: >-
          gossip_certificate_remaining_seconds < 86400
          unless gossip_certificate_remaining_seconds >= gossip_certificate_lifetime_seconds / 10
        labels: {severity: critical}
        annotations:
          summary: "The {{ $labels.type }} certificate of {{ $labels.instance }} expires within a day or has already expired"
          runbook: docs/howto/operate.md#hearsaycertificateends

      - alert: HearsayLedgerBehind
        # Fires if a node is missing blocks that another node had two minutes ago. Nodes are compared within a job. They
        # are also compared within a Kubernetes namespace, because each node may have its own Service and therefore its
        # own job.
        expr: >-
          gossip_state_height < on (job, channel) group_left () max by (job, channel) (gossip_state_height offset 2m)
          or gossip_state_height{namespace!=""}
          < on (namespace, channel) group_left () max by (namespace, channel) (gossip_state_height offset 2m)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is lagging behind on channel {{ $labels.channel }}, at height {{ $value }}"
          runbook: docs/howto/operate.md#hearsayledgerbehind

      - alert: HearsayUnreadableBlocks
        # A peer that needs a block asks again within two minutes, whereas a database timeout is counted only once.
        expr: >-
          increase(gossip_state_unreadable_blocks_total[3m]) > 0
          or irate(gossip_state_unreadable_blocks_total[10m]) > 0 and gossip_state_unreadable_blocks_total
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot read blocks of channel {{ $labels.channel }} that its peers request"
          runbook: docs/howto/operate.md#hearsayunreadableblocks

      - alert: HearsayNoOrderer
        # A node stays connected to a working orderer, so repeated failures mean that it has not found one.
        # A lagging orderer counts as connected until the node leaves it, so only arriving blocks clear that cause.
        # Becoming the leader also sets the time of the last block, so a single change does not count.
        expr: >-
          sum by (job, instance, channel) (increase(gossip_orderer_failures_total{cause!="INVALID_BLOCK"}[5m])) > 0
          unless on (job, instance, channel) gossip_orderer_connected == 1
          unless on (job, instance, channel) gossip_orderer_watching == 1
          or sum by (job, instance, channel) (increase(gossip_orderer_failures_total{cause="LAGGING"}[3m])) > 0
          unless on (job, instance, channel) changes(gossip_orderer_last_block_seconds[3m]) > 1
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is not receiving blocks from any orderer on channel {{ $labels.channel }}"
          runbook: docs/howto/operate.md#hearsaynoorderer

      - alert: HearsayNoLeader
        # Considers only channels that a Hearsay node has led within the last day, because blocks may also come from a
        # Fabric peer or an application.
        expr: >-
          max by (namespace, channel) (max_over_time(gossip_orderer_connected[1d])) == 1
          and max by (namespace, channel) (changes(gossip_state_height[5m])) == 0
          unless max by (namespace, channel) (gossip_orderer_connected) == 1
          unless max by (namespace, channel) (gossip_orderer_watching) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No node is fetching the blocks of channel {{ $labels.channel }} from an orderer"
          runbook: docs/howto/operate.md#hearsaynoleader

      - alert: HearsayOrderedBlocksRejected
        # The ledger grows again once another orderer has sent a valid block.
        expr: >-
          sum by (job, instance, channel) (increase(gossip_orderer_failures_total{cause="INVALID_BLOCK"}[5m])) > 0
          unless on (job, instance, channel) changes(gossip_state_height[2m]) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is rejecting blocks from the orderers on channel {{ $labels.channel }}"
          runbook: docs/howto/operate.md#hearsayorderedblocksrejected

      - alert: HearsayBlocksWithheld
        expr: >-
          increase(gossip_orderer_failures_total{cause="LAGGING"}[1h]) > 0
          or gossip_orderer_failures_total{cause="LAGGING"} > (
          last_over_time(gossip_orderer_failures_total{cause="LAGGING"}[1d:5m] offset 1h)
          or gossip_orderer_failures_total{cause="LAGGING"} and on (job, instance) gossip_start_time_seconds < time() - 3600
          or 0 * gossip_orderer_failures_total{cause="LAGGING"})
        labels: {severity: warning}
        annotations:
          summary: "An orderer did not send {{ $labels.instance }} blocks that others already have on channel {{ $labels.channel }}"
          runbook: docs/howto/operate.md#hearsayblockswithheld

      - alert: HearsayBlocksSkipped
        expr: >-
          increase(gossip_blocks_skipped_total[1h]) > 0
          or gossip_blocks_skipped_total > (
          last_over_time(gossip_blocks_skipped_total[1d:5m] offset 1h)
          or gossip_blocks_skipped_total and on (job, instance) gossip_start_time_seconds < time() - 3600
          or 0 * gossip_blocks_skipped_total)
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has skipped blocks on channel {{ $labels.channel }}"
          runbook: docs/howto/operate.md#hearsayblocksskipped

      - alert: HearsayBlocksRejected
        expr: >-
          sum by (job, instance, reason) (increase(gossip_rejections_total{reason=~"BAD_BLOCK|WRONG_PREVIOUS_HASH|OVERSIZED_MESSAGE"}[10m]))
          > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is rejecting blocks: {{ $labels.reason }}"
          runbook: docs/howto/operate.md#hearsayblocksrejected

      - alert: HearsayMessagesDropped
        expr: sum by (job, instance, queue) (rate(gossip_drops_total{reason!="UNREACHABLE"}[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is dropping messages from a full queue: {{ $labels.queue }}"
          runbook: docs/howto/operate.md#hearsaymessagesdropped

      - alert: HearsayPrivateDataRefused
        expr: >-
          sum by (job, instance, reason) (increase(gossip_rejections_total{reason=~"NOT_STORED|STORE_FAILED"}[10m]))
          > 0
          or label_replace(
            sum by (job, instance) (increase(gossip_private_data_crypto_failure_timestamp_seconds[10m])) > 0,
            "reason", "CRYPTO_ADAPTER_FAILED", "", "")
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot store private data: {{ $labels.reason }}"
          runbook: docs/howto/operate.md#hearsayprivatedatarefused
