import type { Prisma } from '#lib/db/generated/client'

/** Casts data for a JSON column. Types with fixed keys lack the index signature that Prisma's type requires. */
export function asPrismaJson(data: object): Prisma.InputJsonObject {
  return data as Prisma.InputJsonObject
}
