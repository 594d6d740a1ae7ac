-- Release 2.0 changes these defaults. An endpoint whose row omits one of them keeps the value that it had.
UPDATE endpoint SET settings = JSON_INSERT(settings,
  '$.ingressEnabled', FALSE,
  '$.egressEnabled', FALSE,
  '$.respectTtlEnabled', FALSE,
  '$.groupOrderEnabled', FALSE,
  '$.redeliveryDelayOrderEnabled', FALSE,
  '$.rejectMsgToSenderOnDiscardBehavior', IF(kind = 'QUEUE', 'when-queue-enabled', 'never'));

-- A delay from an address-setting now turns redeliveryDelayOrderEnabled off. Where the VPN's retry defaults had turned it on, it
-- becomes an administrator's value, which no declaration changes.
UPDATE endpoint SET settings = JSON_INSERT(settings, '$."source:redeliveryDelayOrderEnabled"', 'administrator')
WHERE JSON_CONTAINS(settings, 'true', '$.redeliveryDelayOrderEnabled')
  AND JSON_CONTAINS(settings, 'true', '$.redeliveryDelayEnabled')
  AND settings LIKE '%"source:redeliveryDelay%"address-setting %';
