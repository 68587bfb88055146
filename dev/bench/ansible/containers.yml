# Creates this host's containers of `role` if any differs from the recipe. `containers` comes from the inventory,
# and `running` from the first play. The tar archive contains keys and is passed on standard input.
- name: "Create {{ role }}"
  ansible.builtin.shell:
    cmd: base64 -d | bash /dev/shm/bench.sh replace {{ containers[role] | map('split') | map('first') | join(' ') }}
    stdin: "{{ lookup('ansible.builtin.pipe', 'tar -C ' ~ (recipe ~ '/' ~ inventory_hostname ~ '/' ~ role) | quote ~ ' -cf - . | base64 -w0') }}"
    executable: /bin/bash
  when: containers[role] | difference(running.stdout_lines) | length > 0
  no_log: true
  register: made
