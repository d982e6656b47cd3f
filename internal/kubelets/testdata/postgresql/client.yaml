apiVersion: v1
kind: ConfigMap
metadata: {name: client}
data:
  client.py: |
    # Writes up to ten rows a second to the pod that accepts them, and prints the acknowledged ones.
    import itertools, json, os, ssl, time, urllib.request, psycopg2

    def connect():
        account = "/var/run/secrets/kubernetes.io/serviceaccount/"
        url = "https://%s/api/v1/namespaces/%s/pods?labelSelector=app=pg" % (
            os.environ["KUBERNETES_SERVICE_HOST"], open(account + "namespace").read())
        request = urllib.request.Request(url, headers={"Authorization": "Bearer " + open(account + "token").read()})
        context = ssl.create_default_context(cafile=account + "ca.crt")
        pods = json.load(urllib.request.urlopen(request, context=context))["items"]
        hosts = ",".join(pod["status"]["podIP"] for pod in pods if "podIP" in pod["status"])
        db = psycopg2.connect(host=hosts, user="postgres", target_session_attrs="read-write",
                              connect_timeout=2, tcp_user_timeout=3000)
        db.autocommit = True
        db.cursor().execute("create table if not exists rows (n int)")
        return db.cursor()

    db = None
    for n in itertools.count():
        time.sleep(0.1)
        try:
            db = db or connect()
            db.execute("insert into rows values (%s)", [n])
            print(n, flush=True)
        except Exception:
            db = None
            time.sleep(1)
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  serviceAccountName: pg # the cluster has no DNS, so the client lists the pods
  volumes: [{name: client, configMap: {name: client}}]
  containers:
  - name: client
    image: patroni:1
    command: [python3, /client/client.py]
    env: [{name: PGPASSWORD, valueFrom: {secretKeyRef: {name: pg, key: superuser}}}]
    volumeMounts: [{name: client, mountPath: /client}]
