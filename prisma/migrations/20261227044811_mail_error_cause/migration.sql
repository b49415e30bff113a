-- AlterTable
ALTER TABLE "OutgoingMail" ADD COLUMN     "errorCause" TEXT,
ADD COLUMN     "errorCommand" TEXT,
ADD COLUMN     "errorResponse" TEXT,
ADD COLUMN     "errorSetting" TEXT;

-- Earlier releases stored a failure only as text. The mail alarm and the bounce rules now read these columns.
UPDATE "OutgoingMail" SET
  "errorCause" = CASE
    WHEN "lastError" LIKE 'The mail server didn’t accept our user name%' THEN 'password'
    WHEN "lastError" LIKE 'Microsoft 365 has turned off passwords%' THEN 'no-passwords'
    WHEN "lastError" LIKE 'The mail server wants us to sign in%' THEN 'login'
    WHEN "lastError" LIKE 'We couldn’t agree on encryption%' THEN 'encryption'
    WHEN "lastError" LIKE 'The mail server’s certificate%' THEN 'certificate'
    WHEN "lastError" LIKE 'The mail server doesn’t let us send%' THEN 'sender'
    WHEN "lastError" LIKE 'The sending limit%' THEN 'quota'
    WHEN "lastError" LIKE 'We can’t reach the mail server%' THEN 'unreachable'
    WHEN "lastError" LIKE 'The mail server can’t take mail%' THEN 'busy'
    WHEN "lastError" LIKE 'The mail server %refused it with %' THEN 'unknown'
  END,
  "errorCommand" = substring("lastError" FROM ' refused it with \d+ at ([^.]+)\.'),
  "errorResponse" = substring("lastError" FROM ' said: (.*)')
 WHERE "lastError" IS NOT NULL;

UPDATE "OutgoingMail"
   SET "errorSetting" = CASE WHEN strpos("lastError", 'MAIL_BROADCAST_URL') > 0 THEN 'MAIL_BROADCAST_URL' ELSE 'MAIL_URL' END
 WHERE "errorCause" IS NOT NULL;
