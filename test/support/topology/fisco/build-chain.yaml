# The sections, keys and values that each release's build_chain.sh writes for the first node of
#   -l 10.0.0.1:1,10.0.0.2:1 -p 30300,20200
# ID and ADDRESS replace generated values. Without network access, 3.7.3 needs -a ADDRESS, which also sets
# is_auth_check; the value here is the script's default.
"3.2.0":
  config.ini:
    p2p: {listen_ip: 0.0.0.0, listen_port: 30300, sm_ssl: false, nodes_path: ./, nodes_file: nodes.json}
    certificate_blacklist: {}
    certificate_whitelist: {}
    rpc: {listen_ip: 0.0.0.0, listen_port: 20200, thread_count: 4, sm_ssl: false}
    cert: {ca_path: ./conf, ca_cert: ca.crt, node_key: ssl.key, node_cert: ssl.crt}
    security: {private_key_path: conf/node.pem}
    storage_security: {enable: false}
    consensus: {min_seal_time: 500}
    storage: {data_path: data, enable_cache: true, key_page_size: 10240, pd_ssl_ca_path: "", pd_ssl_cert_path: "", pd_ssl_key_path: "", enable_archive: false, archive_ip: 127.0.0.1, archive_port: ""}
    txpool: {limit: 15000, notify_worker_num: 2, txs_expiration_time: 600}
    redis: {}
    flow_control: {}
    log: {enable: true, enable_console_output: false, log_path: ./log, level: info, max_log_file_size: 1024}
  config.genesis:
    chain: {sm_crypto: false, group_id: group0, chain_id: chain0}
    consensus: {consensus_type: pbft, block_tx_count_limit: 1000, consensus_timeout: 3000, leader_period: 1, node.0: "ID: 1", node.1: "ID: 1"}
    version: {compatibility_version: 3.2.0}
    tx: {gas_limit: 3000000000}
    executor: {is_wasm: false, is_auth_check: false, auth_admin_account: "", is_serial_execute: false}
  nodes.json: {"nodes": ["10.0.0.1:30300", "10.0.0.2:30300"]}
"3.7.3":
  config.ini:
    p2p: {listen_ip: 0.0.0.0, listen_port: 30300, sm_ssl: false, nodes_path: ./, nodes_file: nodes.json}
    certificate_blacklist: {}
    certificate_whitelist: {}
    rpc: {listen_ip: 0.0.0.0, listen_port: 20200, thread_count: 4, sm_ssl: false}
    cert: {ca_path: ./conf, ca_cert: ca.crt, node_key: ssl.key, node_cert: ssl.crt, multi_ca_path: multiCaPath}
    security: {private_key_path: conf/node.pem, enable_hsm: false}
    storage_security: {enable: false}
    consensus: {min_seal_time: 500}
    executor: {enable_dag: true, baseline_scheduler: false, baseline_scheduler_parallel: false}
    storage: {data_path: data, enable_cache: true, key_page_size: 10240, pd_ssl_ca_path: "", pd_ssl_cert_path: "", pd_ssl_key_path: "", enable_archive: false, archive_ip: 127.0.0.1, archive_port: ""}
    txpool: {limit: 15000, notify_worker_num: 2, txs_expiration_time: 600}
    sync: {send_txs_by_tree: false, sync_block_by_tree: false, tree_width: 3}
    redis: {}
    flow_control: {}
    log: {enable: true, enable_console_output: false, log_path: ./log, level: info, max_log_file_size: 1024, enable_rate_collector: false}
  config.genesis:
    chain: {sm_crypto: false, group_id: group0, chain_id: chain0}
    consensus: {consensus_type: pbft, block_tx_count_limit: 1000, consensus_timeout: 3000, leader_period: 1, epoch_sealer_num: 4, epoch_block_num: 1000, node.0: "ID: 1", node.1: "ID: 1"}
    version: {compatibility_version: 3.7.3}
    tx: {gas_limit: 3000000000}
    executor: {is_wasm: false, is_auth_check: false, auth_admin_account: ADDRESS, is_serial_execute: true}
  nodes.json: {"nodes": ["10.0.0.1:30300", "10.0.0.2:30300"]}
