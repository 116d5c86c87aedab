name: matrix of durability
scenarios:
- name: kill:one
  topology: single
  flush: sync
  specs: [specs/32fb982ade1952ce.json, specs/6a6f160f98c04869.json, specs/608eec4da6d464f9.json]
- name: kill:all
  topology: single
  flush: sync
  specs: [specs/98dbb38f58c2d5b6.json, specs/cef8b53fec0f5269.json, specs/422867dce2e9e826.json]
- name: power-loss:one
  topology: single
  flush: sync
  specs: [specs/4c8c598cacbe5d32.json, specs/24a1545741b12150.json, specs/60edb51c34ccd4c8.json]
- name: power-loss:majority
  topology: single
  flush: sync
  specs: [specs/241bfa2285ab22b4.json, specs/8bb70109835244d2.json, specs/066133c33a730f55.json]
- name: power-loss:all
  topology: single
  flush: sync
  specs: [specs/bd99d45ded40b2a1.json, specs/51ee97f3721eeec1.json, specs/74b56eebabfce815.json]
- name: power-loss:all+slow-fsync
  topology: single
  flush: sync
  specs: [specs/fdae98605a08a986.json, specs/63bc1a4865a97681.json, specs/8a0bf62ff8cb1638.json]
- name: disk-stall
  topology: single
  flush: sync
  specs: [specs/ed80e423962cbdba.json, specs/0b74594319b4d03c.json, specs/d6aebb9b0e36bccd.json]
- name: disk-error
  topology: single
  flush: sync
  specs: [specs/30b58a123626df0d.json, specs/597166a9f17cee58.json, specs/5d7314a9ab373a22.json]
- name: disk-full
  topology: single
  flush: sync
  specs: [specs/06987363fda1d66d.json, specs/559b9ae0482e5559.json, specs/ec6d126613ca86a0.json]
- name: disk-nearly-full
  topology: single
  flush: sync
  specs: [specs/0b16a67bd2f40bc4.json, specs/5987d673856fb2c8.json, specs/4d0ab060613883e6.json]
- name: kill:one
  topology: single
  flush: async
  specs: [specs/dcdcf3fa9b165a9f.json, specs/51bc93bf252b7515.json, specs/44a4e5562189ed30.json]
- name: kill:all
  topology: single
  flush: async
  specs: [specs/9a310392ffd19d12.json, specs/7207bea68b1def0a.json, specs/4f9568fec4592c58.json]
- name: power-loss:one
  topology: single
  flush: async
  specs: [specs/e860a669c030ac50.json, specs/745528d3e46f805e.json, specs/a135fddc68d2d057.json]
  lost: 1
- name: power-loss:majority
  topology: single
  flush: async
  specs: [specs/431188b3fd354a0a.json, specs/cf0e77cc42db8c63.json, specs/ea04177cb03330bd.json]
  lost: 1
- name: power-loss:all
  topology: single
  flush: async
  specs: [specs/c04e362270f2a6e4.json, specs/89d19b91e174e9aa.json, specs/bddc1e1ea2b751d1.json]
  lost: 1
- name: power-loss:all+slow-fsync
  topology: single
  flush: async
  specs: [specs/82157e34a440260f.json, specs/e5474648e2cca26a.json, specs/1b4cf3891d66f508.json]
  lost: 1
- name: disk-stall
  topology: single
  flush: async
  specs: [specs/ab575965f5eaad6e.json, specs/11df593f49d6ca70.json, specs/69328c7f70e08acf.json]
- name: disk-error
  topology: single
  flush: async
  specs: [specs/4d99be0b6776f617.json, specs/4656c291f120ba6a.json, specs/a2cd4cfc4f75ac32.json]
  lost: 1
- name: disk-full
  topology: single
  flush: async
  specs: [specs/3aadd0bed051b15b.json, specs/064653cc29d94f11.json, specs/b9e75c3bc776fb32.json]
- name: disk-nearly-full
  topology: single
  flush: async
  specs: [specs/250c78895ae014a6.json, specs/0980b32cfac5065f.json, specs/14c4402b699405ce.json]
- name: kill:one
  topology: dledger
  flush: sync
  specs: [specs/929420d2dd110775.json, specs/efc3e7007e2cdf46.json, specs/8bd46899713d33cc.json]
- name: kill:all
  topology: dledger
  flush: sync
  specs: [specs/e304f52d9113f502.json, specs/ed95a5abd6bb61fb.json, specs/2cc3575913eafbbc.json]
- name: power-loss:one
  topology: dledger
  flush: sync
  specs: [specs/957ba652784c0c85.json, specs/f7d10038d7dd7e5a.json, specs/0f21b2d56fc54377.json]
- name: power-loss:majority
  topology: dledger
  flush: sync
  specs: [specs/257663a7ad2ab40b.json, specs/ebae96f5c7fbca07.json, specs/9d60f834f49e2fb9.json]
- name: power-loss:all
  topology: dledger
  flush: sync
  specs: [specs/23636a45a3220cd0.json, specs/d3cb7d225122215d.json, specs/51ca1af07ec3d8c1.json]
- name: power-loss:all+slow-fsync
  topology: dledger
  flush: sync
  specs: [specs/8788b4800d340a56.json, specs/894522665dd7ae11.json, specs/53407a13eb6742be.json]
- name: disk-stall
  topology: dledger
  flush: sync
  specs: [specs/3f3b28ba51f4678c.json, specs/f3859e3927e77329.json, specs/5aac584ec0ae9d9e.json]
- name: disk-error
  topology: dledger
  flush: sync
  specs: [specs/a926967f4f30865e.json, specs/da399a35ef8af005.json, specs/7dc85d8cb4e52e47.json]
- name: disk-full
  topology: dledger
  flush: sync
  specs: [specs/704e9792b1787f9b.json, specs/df02c5b75c879365.json, specs/f1837208ce8ef4de.json]
- name: disk-nearly-full
  topology: dledger
  flush: sync
  specs: [specs/4ed2c6d1ce59764c.json, specs/47a60e1f26eaeee7.json, specs/299b2636ae7999a6.json]
- name: kill:one
  topology: dledger
  flush: async
  specs: [specs/d36fb39f2d2b2e61.json, specs/2a4367bf10ff30c4.json, specs/799223f3ad6ce1e6.json]
- name: kill:all
  topology: dledger
  flush: async
  specs: [specs/0ec604fd51b4b11c.json, specs/3e2eed48293ec365.json, specs/2522f51b289ad046.json]
- name: power-loss:one
  topology: dledger
  flush: async
  specs: [specs/b164a97b3e34ec8e.json, specs/ff63a6b7dc0b9679.json, specs/fe8579cbc57358b6.json]
  lost: 1
- name: power-loss:majority
  topology: dledger
  flush: async
  specs: [specs/235216be3055e260.json, specs/c864449ee59c789c.json, specs/998d1bcd2577cc2f.json]
  lost: 1
- name: power-loss:all
  topology: dledger
  flush: async
  specs: [specs/9bbfe0c45e67ab0e.json, specs/0338c0286d45217d.json, specs/1e5b0907f5003f3e.json]
  lost: 1
- name: power-loss:all+slow-fsync
  topology: dledger
  flush: async
  specs: [specs/30bd6c26c4fd1e01.json, specs/5727413f5e366eb5.json, specs/4627f2137b0acfb4.json]
  lost: 1
- name: disk-stall
  topology: dledger
  flush: async
  specs: [specs/508a839d6a0d0a09.json, specs/1f75ac4a1a9d9b89.json, specs/c3494179d45c24cd.json]
- name: disk-error
  topology: dledger
  flush: async
  specs: [specs/05b8ee45603fd994.json, specs/6ef1f11b4a8532d8.json, specs/8975819cb5719c8c.json]
  lost: 1
- name: disk-full
  topology: dledger
  flush: async
  specs: [specs/0e8f562bb92dc094.json, specs/57cdc7d8df9c994a.json, specs/731063c223c29f90.json]
- name: disk-nearly-full
  topology: dledger
  flush: async
  specs: [specs/0b126639d52fc18f.json, specs/03839a7fe58f441d.json, specs/69c308080a53183b.json]
notes: [node-ended, load-short, saturated, setting, series-ended, out-of-time, unlike-files,
  no-fail-over, no-disk-faults, unseen-fault, topic-forgotten]
omitted: ['async-master: The system reference has no topology async-master; it has
    single and dledger.', 'sync-master: The system reference has no topology sync-master;
    it has single and dledger.', 'controller: The system reference has no topology
    controller; it has single and dledger.']
