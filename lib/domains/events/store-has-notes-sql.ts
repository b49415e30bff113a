import { Prisma } from '#lib/db/generated/client'

/** SQL: whether event `e` has notes or a draft. An empty draft that no one has saved, as after a rehearsal, doesn't count. */
export const hasNotesOrDraftSql: Prisma.Sql = Prisma.sql`EXISTS (SELECT FROM "Notes" n
  WHERE n."eventId" = e."id" AND NOT (n."fromBoard" AND n."markdown" = ''))`
