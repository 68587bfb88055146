apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: { name: traefik }
spec: { controllerName: traefik.io/gateway-controller }
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: front, namespace: default }
spec:
  gatewayClassName: traefik
  listeners:
    - name: passthrough
      protocol: TLS
      port: 443
      tls: { mode: Passthrough }
      allowedRoutes: { namespaces: { from: All } }
