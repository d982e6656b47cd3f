package words

import "testing"

func TestBrief(t *testing.T) {
	for _, test := range []struct{ message, want string }{
		{
			message: `applying limits: the memory ceiling is too low (ceiling bytes: 6291456, bytes held right now: 7602176)`,
			want:    `the memory ceiling is too low (ceiling bytes: 6291456, bytes held right now: 7602176)`,
		},
		{
			message: `creating the disk: the pool is too small [required size: 20 GiB, size that is still free: 3 GiB]`,
			want:    `the pool is too small [required size: 20 GiB, size that is still free: 3 GiB]`,
		},
		{
			`failed to write /data/x: input/output error`,
			`failed to write /data/x: input/output error`,
		},
		{
			`rpc error: code = ResourceExhausted desc = the limit of 7 disks is reached. Disks in use: 7. Please contact support.`,
			`the limit of 7 disks is reached. Disks in use: 7`,
		},
		{
			`create failed: Message: 'Failed to adjust the resource'; Details: 'disk-0123456789-0123456789-0123456789-01234'; Reports: '[65-F6-18]'`,
			`Failed to adjust the resource`,
		},
		{
			`failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = pool not found: pool (double) not found in Ceph cluster`,
			`pool (double) not found in Ceph cluster`,
		},
		{
			`dial tcp 10.0.0.1:443: connect: connection refused`,
			`dial tcp 10.0.0.1:443: connection refused`,
		},
		{
			`fork/exec /usr/bin/nvidia-container-runtime: no such file or directory: unknown`,
			`fork/exec /usr/bin/nvidia-container-runtime: no such file or directory`,
		},
		{
			`error creating disk: VolumeLimitExceeded: You have exceeded your maximum storage limit`,
			`VolumeLimitExceeded: You have exceeded your maximum storage limit`,
		},
		{
			`failed to get the secret: response is "status 403: access denied for this role, which lacks the right to read secrets"`,
			`access denied for this role, which lacks the right to read secrets`,
		},
		{
			`connection error: desc = "transport: Error while dialing: dial unix /run/x.sock: connect: no such file or directory"`,
			`dial unix /run/x.sock: no such file or directory`,
		},
		{
			`InvalidParameterValue: The volume size is invalid for io1 volumes: 1 GiB. io1 volumes must be at least 4 GiB in size.`,
			`io1 volumes must be at least 4 GiB in size`,
		},
		{
			`failed to create file share, err: StatusCode=403, ErrorMessage=This request is not authorized to perform this operation.`,
			`This request is not authorized to perform this operation`,
		},
		{
			`mkdir /sys/fs/cgroup/devices/kubepods.slice/kubepods-burstable.slice/pod247ca13b.slice/cpu.max: no such file or directory`,
			`mkdir /sys/fs/cgroup/.../cpu.max: no such file or directory`,
		},
	} {
		if got := Brief(test.message); got != test.want {
			t.Errorf("%s\n is %s\nnot %s", test.message, got, test.want)
		}
	}
}
