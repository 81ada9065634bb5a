groups:
  - name: queues
    rules:
      # Messages that wait, with the subscriber's name as a label: the queue is called <consumer>.p<partition>.
      - record: queue:messages_ready:partition
        expr: >-
          label_replace(rabbitmq_detailed_queue_messages_ready{queue=~".+[.]p[0-9]+"},
          "consumer", "$1", "queue", "(.+)[.]p[0-9]+")
