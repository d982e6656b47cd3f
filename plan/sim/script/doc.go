// Package script runs scenarios that are written as text: kubectl commands, each with its expected
// output.
//
//	# Two pods are desired, and two are created.
//	$ kubectl apply -f web.yaml
//	replicaset.apps/web created
//	$ advance 5s
//	$ kubectl get pods
//	NAME     READY   STATUS    RESTARTS   AGE
//	web-*1   1/1     Running   0          5s
//	web-*2   1/1     Running   0          5s
//	$ kubectl delete pod web-*1
//	pod "web-*1" deleted
//
// The commands run on a simulated cluster of package [github.com/kubeplan/kubeplan/plan/sim], with
// a controller for each kind of workload. Time passes only during the commands advance and until,
// and while kubectl waits.
//
// A line that begins with "#" is a comment. After a backslash, a command continues on the next
// line. Lines that begin with "> " are the input of the command above: a manifest, or the changes
// made in an editor. An error of the API server counts as output. A malformed command or a violated
// invariant ends the script.
//
// A session can be copied from a terminal: a command may also follow the prompt of another shell,
// such as "me@laptop:~$ ".
//
// *1, *2, ... stand for the generated suffixes of names, and *a, *b, ... for the hashes of
// templates, in the order in which they are first printed: web-*1 is the first pod of web. So a
// script does not depend on generated names. The number of spaces between columns does not matter.
// Objects with generated names are listed in the order of their creation. Among pods of the same
// age, it does not matter which ReplicaSet comes first.
//
// # Commands
//
//	kubectl apply -f FILE [-n NAMESPACE] [--record]
//	kubectl create -f FILE [-n NAMESPACE] [--record]
//	    FILE - is the input of the command
//	kubectl get KIND[,KIND...] [NAME...] [-n NAMESPACE] [-A] [-l SELECTOR] [-o wide|name|yaml]
//	    [--show-labels] [--no-headers]
//	kubectl describe KIND [NAME...] [-n NAMESPACE] [-l SELECTOR]
//	kubectl delete KIND NAME... | KIND --all | KIND -l SELECTOR | -f FILE [-n NAMESPACE]
//	    [--cascade POLICY] [--wait=false]
//	kubectl scale KIND NAME... --replicas N [-n NAMESPACE] [--record]
//	kubectl patch KIND NAME -p PATCH [-n NAMESPACE] [--record]
//	kubectl edit KIND NAME [-n NAMESPACE] [--record]
//	    the input is what was changed; it is merged into the object like a patch
//	kubectl label KIND NAME... KEY=VALUE|KEY-... [-n NAMESPACE] [-l SELECTOR] [--all]
//	kubectl annotate KIND NAME... KEY=VALUE|KEY-... [-n NAMESPACE] [-l SELECTOR] [--all]
//	kubectl taint nodes NAME KEY[=VALUE]:EFFECT|KEY-...
//	kubectl set image KIND NAME CONTAINER=IMAGE... [-n NAMESPACE] [--record]
//	kubectl rollout status KIND NAME [-n NAMESPACE]
//	    lets time pass until the rollout is done, one hour at most
//	kubectl rollout history KIND NAME [-n NAMESPACE]
//	kubectl rollout undo KIND NAME [--to-revision N] [-n NAMESPACE]
//	kubectl rollout pause deployment NAME [-n NAMESPACE]
//	kubectl rollout resume deployment NAME [-n NAMESPACE]
//	kubectl rollout restart KIND NAME [-n NAMESPACE]
//	kubectl exec POD [-n NAMESPACE] --
//	    hostname | cat FILE | curl -s http://localhost | sh -c 'echo TEXT > FILE'
//	    $(hostname) in TEXT stands for the name of the pod
//	COMMAND | grep [-v] PATTERN
//
//	cluster [--nodes N] [--start RFC3339]
//	    chooses the cluster, as the first command; without it there are 3 nodes
//	advance DURATION
//	    advances the time; 0s only lets the controllers react to the last writes
//	until quiet|CONDITION [within DURATION] [-n NAMESPACE]
//	    lets time pass until nothing is due any more, or until a condition holds, 10m at most
//	node add NAME [KEY=VALUE...]
//	node down NAME
//	node up NAME
//	    a node that is down is unreachable, and its pods do not start or stop
//	image NAME [pull=D] [ready=D] [run=D] [exit=CODE,...] [stop=D] [never-ready] [missing]
//	    says what the containers of an image do: how long it takes to pull, to be ready, to exit by
//	    itself, and to stop
//	pod ready NAME [-n NAMESPACE]
//	pod unready NAME [-n NAMESPACE]
//	pod exit NAME CODE [-n NAMESPACE]
//	pod evict NAME [-n NAMESPACE]
//
//	fail create|update|update-status|delete KIND[/NAME] N times|forever
//	    the API server refuses such writes of controllers
//	conflict create|update|update-status|delete KIND[/NAME] N times|forever
//	    such writes fail with a conflict
//	lose answer create|update|update-status|delete KIND[/NAME] N times|forever
//	lose request create|update|update-status|delete KIND[/NAME] N times|forever
//	    the controller gets no response; the write takes effect only with "lose answer"
//	lag HOST [KIND] DURATION
//	    delays the cache of a controller; HOST is the kind that the controller runs
//	crash HOST [after N writes] [for DURATION]
//	    a controller crashes, and a new one starts
//	heal
//	    ends all of these faults
//
//	invariant CONDITION [-n NAMESPACE]
//	    must hold after every write from now on, until the workload is deleted; another NUMBER
//	    replaces it
//	cat FILE
//	log [WHO...]
//	    prints the writes since the last log
//	plan KIND/NAME [-n NAMESPACE]
//	    shows the plans for a workload since they were last shown
//
// # Conditions
//
// A condition compares a number of pods of one workload: "QUANTITY of KIND/NAME <= NUMBER", or with
// >= or ==. The pods of a Deployment are the pods of its ReplicaSets. The pods of a CronJob are the
// pods of its Jobs. The quantities:
//
//	pods         neither finished nor being deleted
//	ready        ready, and neither finished nor being deleted
//	available    ready for at least minReadySeconds
//	terminating  being deleted
//	succeeded    finished with success
//	failed       finished without success
package script
