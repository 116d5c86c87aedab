# In the shape of the Compose template of apache/rocketmq-docker.
services:
  names:
    image: apache/rocketmq:5.3.3
    command: sh mqnamesrv
  a:
    image: apache/rocketmq:5.3.3
    environment: [NAMESRV_ADDR=names:9876]
    command: sh mqbroker -c /opt/mq/broker.conf
    volumes: [./a/store:/home/rocketmq/store, ./a/broker.conf:/opt/mq/broker.conf]
  b:
    image: apache/rocketmq:5.3.3
    environment: [NAMESRV_ADDR=names:9876]
    command: sh mqbroker -c /opt/mq/broker.conf
    volumes: [./b/store:/home/rocketmq/store, ./b/broker.conf:/opt/mq/broker.conf]
  proxy:
    image: apache/rocketmq:5.3.3
    environment: [NAMESRV_ADDR=names:9876]
    command: sh mqproxy
