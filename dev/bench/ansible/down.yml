# Removes everything that up.yml created. Requires the variable `stack`.
- name: Clean up
  hosts: all
  strategy: free
  tasks:
    - name: Remove containers, volumes and networks
      ansible.builtin.shell:
        cmd: bash -s remove {{ stack | quote }}
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/../common/on-server.sh') }}"
