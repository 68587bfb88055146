name: consortium
description: Deploys consortium networks to servers over SSH and Docker
main: run.mjs
runtime:
  name: nodejs
  options:
    typescript: false
plugins:
  providers:
    - { name: consortium, path: bin }
