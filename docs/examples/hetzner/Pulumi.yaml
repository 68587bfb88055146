name: ledger
main: index.ts
runtime:
  name: nodejs
  options:
    typescript: false
    nodeargs: "--import tsx"
plugins:
  providers:
    - name: consortium
      path: node_modules/consortium/bin
