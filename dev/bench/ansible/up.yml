# Deploys the same network as ../shell/up.sh, with the same recipe, steps and gates, but idempotently.
# Requires the variable `recipe`. Each phase is a play, which starts when all hosts have finished the previous one.
# Within a play, hosts do not wait for each other (strategy free).
- name: Current state
  hosts: all
  strategy: free
  tasks:
    # Two steps in one task: the copy module would cost each host three more round trips.
    - name: Upload the script and list the running containers
      ansible.builtin.shell:
        cmd: cat > /dev/shm/bench.sh && bash /dev/shm/bench.sh running
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/../common/on-server.sh') }}"
      register: running
      changed_when: false

- name: ZooKeeper
  hosts: zookeeper
  strategy: free
  tasks:
    - ansible.builtin.import_tasks: containers.yml
      vars: { role: zookeeper }
    - name: Wait until it is a leader or follower
      ansible.builtin.command: bash /dev/shm/bench.sh wait_until zookeeper_serves {{ ansible_host }}
      when: made is changed
      changed_when: false

- name: Kafka
  hosts: kafka
  strategy: free
  tasks:
    - ansible.builtin.import_tasks: containers.yml
      vars: { role: kafka }
    - name: Wait until the broker is registered
      ansible.builtin.command: bash /dev/shm/bench.sh wait_until broker_is_registered
      when: made is changed
      changed_when: false

- name: Orderers
  hosts: orderer
  strategy: free
  tasks:
    - name: Wait until all brokers are reachable
      ansible.builtin.command: bash /dev/shm/bench.sh brokers_answer {{ groups['kafka'] | map('extract', hostvars, 'ansible_host') | join(' ') }}
      when: containers['orderer'] | difference(running.stdout_lines) | length > 0
      changed_when: false
    - ansible.builtin.import_tasks: containers.yml
      vars: { role: orderer }
    - name: Wait until the orderer is ready
      ansible.builtin.command: bash /dev/shm/bench.sh wait_until orderer_serves {{ ansible_host }}
      when: made is changed
      changed_when: false

- name: Peers
  hosts: peer
  strategy: free
  tasks:
    - ansible.builtin.import_tasks: containers.yml
      vars: { role: peer }

- name: Chaincode beside each peer
  hosts: peer
  strategy: free
  tasks:
    - ansible.builtin.import_tasks: containers.yml
      vars: { role: chaincode }
    - name: Wait for the peer and read its channel state
      ansible.builtin.shell: bash /dev/shm/bench.sh wait_until peer_serves {{ ansible_host }} && bash /dev/shm/bench.sh channel_state
      register: state
      changed_when: false

- name: Channel transactions, on this machine
  hosts: localhost
  connection: local
  tasks:
    - name: Generate them from the recipe
      ansible.builtin.command: bash {{ playbook_dir }}/../common/channel.sh {{ recipe | quote }}
      vars:
        finished: "{{ groups['peer'] | map('extract', hostvars, ['state', 'stdout_lines']) | map('length') }}"
      when: finished | min < 5
      changed_when: false

- name: Admin files
  hosts: peer
  strategy: free
  tasks:
    - name: Copy them into the peer's container
      ansible.builtin.shell:
        cmd: base64 -d | bash /dev/shm/bench.sh receive_admin
        stdin: "{{ lookup('ansible.builtin.pipe', 'tar -C ' ~ (recipe ~ '/admin') | quote ~ ' -cf - . | base64 -w0') }}"
      when: state.stdout_lines | length < 5
      no_log: true

- name: Channel
  hosts: p1
  tasks:
    - name: Create the channel
      ansible.builtin.command: bash /dev/shm/bench.sh admin create
      when: "'joined' not in state.stdout_lines"

- name: Members
  hosts: peer
  strategy: free
  tasks:
    - name: Join the channel
      ansible.builtin.command: bash /dev/shm/bench.sh admin join
      when: "'joined' not in state.stdout_lines"

- name: Anchors
  hosts: p1,p2
  tasks:
    - name: Set anchor peers, one organisation at a time
      ansible.builtin.command: bash /dev/shm/bench.sh admin anchors
      when: "'joined' not in state.stdout_lines"
      throttle: 1

- name: Chaincode package
  hosts: peer
  strategy: free
  tasks:
    - name: Install the package
      ansible.builtin.command: bash /dev/shm/bench.sh admin install
      when: "'installed' not in state.stdout_lines"

- name: Chaincode definition
  hosts: p1,p2
  strategy: free
  tasks:
    - name: Approve the definition
      ansible.builtin.command: bash /dev/shm/bench.sh admin approve
      when: "'approved' not in state.stdout_lines"

- name: Chaincode
  hosts: p1
  tasks:
    - name: Commit the definition
      ansible.builtin.command: bash /dev/shm/bench.sh admin commit
      when: "'committed' not in state.stdout_lines"
    - name: Initialise the chaincode
      ansible.builtin.command: bash /dev/shm/bench.sh admin init
      when: "'initialised' not in state.stdout_lines"

- name: Chaincode query
  hosts: peer
  strategy: free
  tasks:
    - name: Query the peer
      ansible.builtin.command: bash /dev/shm/bench.sh admin query
      when: "'initialised' not in state.stdout_lines"
      changed_when: false
