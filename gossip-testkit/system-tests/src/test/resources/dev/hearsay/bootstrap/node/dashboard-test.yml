# SPDX-License-Identifier: Apache-2.0
#
# promtool tests that check what the dashboard's queries return. panel(TITLE) is replaced with the panel's queries.
tests:
  - name: stalled channels, and nodes that are down or gone, are named
    interval: 1m
    input_series:
      - {series: 'gossip_channel_stalled{job="a", instance="n1", channel="c", cause="NO_ORDERER"}', values: '1x30'}
      - {series: 'gossip_channel_stalled{job="a", instance="n1", cause="JOIN_BLOCK_UNUSABLE"}', values: '1x30'}
      - {series: 'up{job="a", instance="n1"}', values: '1x30'}
      - {series: 'gossip_comm_links{job="a", instance="n1"}', values: '2x30'}
      - {series: 'up{job="a", instance="down"}', values: '1x10 0x20'}
      - {series: 'gossip_comm_links{job="a", instance="down"}', values: '2x10 stale'}
      - {series: 'up{job="a", instance="gone"}', values: '1x10 stale'}
      - {series: 'gossip_comm_links{job="a", instance="gone"}', values: '2x10 stale'}
      - {series: 'gossip_comm_links{job="a", instance="10.0.0.1:9443"}', values: '2x10 stale'}
      - {series: 'up{job="other", instance="x"}', values: '0x30'}
    promql_expr_test:
      - expr: panel(Stalled channels)
        eval_time: 30m
        exp_samples:
          - {labels: 'gossip_channel_stalled{job="a", instance="n1", channel="c", cause="NO_ORDERER"}', value: 1}
          - {labels: 'gossip_channel_stalled{job="a", instance="n1", cause="JOIN_BLOCK_UNUSABLE"}', value: 1}
      - expr: panel(Nodes down)
        eval_time: 30m
        exp_samples:
          - {labels: '{job="a", instance="down"}', value: 1}
          - {labels: '{job="a", instance="gone"}', value: 1}

  - name: at one block per second, a node that is scraped 45 s before another has no lag, but one that is 130 s late has
    interval: 15s
    input_series:
      - {series: 'gossip_state_height{job="a", instance="n1", channel="c"}', values: '1000+15x40'}
      - {series: 'gossip_state_height{job="a", instance="earlier", channel="c"}', values: '1000+15x37'}
      - {series: 'gossip_state_height{job="a", instance="late", channel="c"}', values: '870+15x40'}
    promql_expr_test:
      - expr: panel(Ledger lag)
        eval_time: 10m
        exp_samples:
          - {labels: '{job="a", instance="n1", channel="c"}', value: 0}
          - {labels: '{job="a", instance="earlier", channel="c"}', value: 0}
          - {labels: '{job="a", instance="late", channel="c"}', value: 70}

  - name: rejections, drops and orderer failures name their node
    interval: 15s
    input_series:
      - {series: 'gossip_rejections_total{job="a", instance="sick", reason="BAD_BLOCK"}', values: '0+15x40'}
      - {series: 'gossip_rejections_total{job="a", instance="well", reason="BAD_BLOCK"}', values: '0x40'}
      - {series: 'gossip_drops_total{job="a", instance="sick", queue="BLOCK_LANE", reason="LANE_FULL"}', values: '0+15x40'}
      - {series: 'gossip_drops_total{job="a", instance="well", queue="BLOCK_LANE", reason="LANE_FULL"}', values: '0x40'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="sick", channel="c", cause="FORBIDDEN"}', values: '0+15x40'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="well", channel="c", cause="FORBIDDEN"}', values: '0x40'}
    promql_expr_test:
      - expr: panel(Rejections per second)
        eval_time: 10m
        exp_samples: [{labels: '{instance="sick", reason="BAD_BLOCK"}', value: 1}]
      - expr: panel(Drops per second)
        eval_time: 10m
        exp_samples: [{labels: '{instance="sick", queue="BLOCK_LANE", reason="LANE_FULL"}', value: 1}]
      - expr: panel(Orderer failures per second)
        eval_time: 10m
        exp_samples: [{labels: '{instance="sick", channel="c", cause="FORBIDDEN"}', value: 1}]

  - name: a leader that is cut off shows 0, and a former leader is not shown
    interval: 1m
    input_series:
      - {series: 'gossip_orderer_connected{job="a", instance="connected", channel="c"}', values: '1x10'}
      - {series: 'gossip_orderer_connected{job="a", instance="former", channel="c"}', values: '1x5 0x4'}
      - {series: 'gossip_leader_election_leader{job="a", instance="former", channel="c"}', values: '1x5 0x4'}
      - {series: 'gossip_leader_election_standing_in{job="a", instance="former", channel="c"}', values: '0x10'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="former", channel="c", cause="UNREACHABLE"}', values: '0x5 3x4'}
      - {series: 'gossip_orderer_connected{job="a", instance="elected", channel="c"}', values: '1x5 0x4'}
      - {series: 'gossip_leader_election_leader{job="a", instance="elected", channel="c"}', values: '1x10'}
      - {series: 'gossip_orderer_connected{job="a", instance="stand-in", channel="c"}', values: '1x5 0x4'}
      - {series: 'gossip_leader_election_standing_in{job="a", instance="stand-in", channel="c"}', values: '1x10'}
      - {series: 'gossip_orderer_connected{job="a", instance="static-failing", channel="c"}', values: '1x5 0x4'}
      - {series: 'gossip_orderer_failures_total{job="a", instance="static-failing", channel="c", cause="UNREACHABLE"}', values: '0x5 2+2x4'}
      - {series: 'gossip_orderer_connected{job="a", instance="static-stalled", channel="c"}', values: '1x5 0x4'}
      - {series: 'gossip_channel_stalled{job="a", instance="static-stalled", channel="c", cause="NO_ORDERER"}', values: '_x6 1x4'}
    promql_expr_test:
      - expr: panel(Leaders connected to an orderer)
        eval_time: 10m
        exp_samples:
          - {labels: 'gossip_orderer_connected{job="a", instance="connected", channel="c"}', value: 1}
          - {labels: 'gossip_orderer_connected{job="a", instance="elected", channel="c"}', value: 0}
          - {labels: 'gossip_orderer_connected{job="a", instance="stand-in", channel="c"}', value: 0}
          - {labels: 'gossip_orderer_connected{job="a", instance="static-failing", channel="c"}', value: 0}
          - {labels: 'gossip_orderer_connected{job="a", instance="static-stalled", channel="c"}', value: 0}
