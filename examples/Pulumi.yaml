name: consortium
description: Deploys consortium networks to servers over SSH and Docker
main: index.js
runtime:
  name: nodejs
  options:
    typescript: false
plugins:
  providers:
    - { name: consortium, path: ../bin }
