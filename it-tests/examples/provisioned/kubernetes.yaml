# Two nodes on an existing MariaDB. The image must come from "mvn -Pcluster package". docs/provisioning.md creates the two secrets.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop
spec:
  serviceName: shop-nodes
  replicas: 2
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      # The pause before the stop, up to 30 s for work in progress, and the hand-over of the VPNs
      terminationGracePeriodSeconds: 90
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 185
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: shop}
      initContainers:
        # A node keeps the first address that it finds for a member. If both pods are replaced at once, the later one must find the new address.
        - name: wait-for-dns
          image: registry.example.com/shop:1.0
          command: [sh, -c, 'until getent hosts "$HOSTNAME.shop-nodes" | grep -qwF "$POD_IP"; do sleep 1; done']
          env:
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
      containers:
        - name: shop
          image: registry.example.com/shop:1.0
          # The name under which pods of any namespace reach this node. Core clients of the other node fail over to it.
          args: ["-Dreprise.wire.core.advertisedHost=$(POD_NAME).shop-nodes.$(POD_NAMESPACE).svc"]
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: REPRISE_DB_PASSWORD_FILE
              value: /etc/passwords/REPRISE_DB_PASSWORD
            - name: SHOP_DB_PASSWORD_FILE
              value: /etc/passwords/SHOP_DB_PASSWORD
            - name: REPRISE_ADMIN_PASSWORD_FILE
              value: /etc/passwords/REPRISE_ADMIN_PASSWORD
            - name: REPRISE_CLUSTER_KEYSTORE_PASSWORD_FILE
              value: /etc/passwords/REPRISE_CLUSTER_KEYSTORE_PASSWORD
            - name: REPRISE_DB_URL
              value: jdbc:mariadb://mariadb/reprise?useServerPrepStmts=true&tcpKeepAlive=true&socketTimeout=30000&connectTimeout=10000
            - name: REPRISE_DB_USER
              value: broker
            - name: SHOP_DB_URL
              value: jdbc:mariadb://mariadb/shop
            # A pod keeps its name, and with it the volume with its transaction log. The name may have up to 23 bytes.
            - name: JBOSS_TX_NODE_ID
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: REPRISE_CLUSTER_ADDRESS
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: REPRISE_CLUSTER_MEMBERS
              value: shop-0.shop-nodes[7900],shop-1.shop-nodes[7900]
            - name: REPRISE_CLUSTER_KEYSTORE
              value: /etc/reprise/cluster.p12
          ports:
            - {name: http, containerPort: 8080}
            - {name: management, containerPort: 9990}
            - {name: cluster, containerPort: 7900}
          startupProbe:
            httpGet: {path: /health/started, port: management}
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 100
          livenessProbe:
            httpGet: {path: /health/live, port: management}
            timeoutSeconds: 5
          # Both nodes are unready for a few seconds during a takeover, which must not remove them from the service.
          # Nor must a recovery, which stops the application. So every check counts except WildFly's deployments-status.
          readinessProbe:
            exec:
              command:
                - bash
                - -c
                - |
                  checks=$(curl -sS --noproxy '*' --max-time 3 http://127.0.0.1:9990/health/ready) && echo "$checks" &&
                    [[ $checks == *'"reprise-ready","status":"UP"'* ]] &&
                    [[ ${checks/'"deployments-status","status":"DOWN"'} != *'","status":"DOWN"'* ]]
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 4
          lifecycle:
            # Gives the service time to stop sending requests
            preStop:
              exec: {command: [sleep, "5"]}
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /opt/server/standalone/data}
            - {name: cluster-key, mountPath: /etc/reprise, readOnly: true}
            - {name: passwords, mountPath: /etc/passwords, readOnly: true}
      volumes:
        - name: passwords
          secret: {secretName: shop-passwords}
        - name: cluster-key
          secret: {secretName: shop-cluster-key}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 2Gi}
---
# Names the pods for each other. A node must join the cluster before it can be ready.
apiVersion: v1
kind: Service
metadata:
  name: shop-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: shop}
  ports:
    - {name: cluster, port: 7900}
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: {app: shop}
  # For the sessions of the broker's console
  sessionAffinity: ClientIP
  ports:
    - {name: http, port: 8080}
---
# Closes all other ports, including the management port. Probes come from the pod's own host, which a policy never blocks.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop
spec:
  podSelector:
    matchLabels: {app: shop}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: 8080}
    - from:
        - podSelector:
            matchLabels: {app: shop}
      ports:
        - {port: 7900}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: shop}
