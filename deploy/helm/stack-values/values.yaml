# The hostname of the node for a Prometheus or an Alertmanager that has no volume yet.
node: ""
# A Secret in the namespace of the stack, with the router's token in the key `token`.
tokenSecret: ""
# The namespace of the stack, if the cluster has several Prometheus objects.
namespace: ""
