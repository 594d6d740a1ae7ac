-- The qualifier of a remote client's branch also holds the client's format id and user name.
ALTER TABLE prepared_branch MODIFY bqual VARBINARY(640) NOT NULL;
